/** Every incident that a learner may choose, in the order of ../incidents.yaml. */
import { incidents as written } from '#content/prose/generated/public/incidents.ts';
import type { Incident } from '../incident.ts';

export const incidents: readonly Incident[] = written;

/** Undefined for an unknown slug, so it is safe for outside input. */
export const findIncident = (slug: string): Incident | undefined => incidents.find((one) => one.slug === slug);
