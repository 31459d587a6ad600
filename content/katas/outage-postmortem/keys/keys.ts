/**
 * The reference keys, which are secret until an analysis is submitted. Only server code may import this, and only to
 * show or apply a key after that. The import rules and the search of browser bundles enforce it.
 */
import { keys as written } from '#content/prose/generated/keys/outages.ts';
import type { Key } from './key.ts';

export const keys: readonly Key[] = written;

/** Undefined for an unknown incident. */
export const keyOf = (incident: string): Key | undefined => keys.find((key) => key.incident === incident);
