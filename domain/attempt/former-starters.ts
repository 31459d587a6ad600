/**
 * Starters and from-memory signatures that earlier versions shipped. An attempt that began before an upgrade may still
 * hold one as its draft, and must not submit it as the learner's work.
 */
import { createHash } from 'node:crypto';
import { catalogue } from '#content/catalogue.ts';

const fingerprints = new Set(catalogue.flatMap(({ formerStarters = [] }) => formerStarters));

/** True only for an exact match: any edit makes the source the learner's own. */
export const isFormerStarter = (source: string): boolean =>
  fingerprints.has(createHash('sha256').update(source).digest('hex').slice(0, 16));
