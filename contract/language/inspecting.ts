/**
 * How an editor gets a source inspected. The site writes the learner's one `Inspection` row and holds the request, a
 * worker with time to spare writes the answer there, and the site passes it on. No queue takes part, and nothing stays.
 */
import type { Inspection } from './inspection.ts';

export const inspectionsRoute = '/api/inspections';

/** Per account. An editor paces itself to stay below it. */
export const inspectionsPerMinute = 60;

/** The payload on `jobChannel` that tells workers of a waiting row. */
export const inspectionWaits = 'inspection';

/**
 * - `busy`: no worker had time, or the learner has had their share. The latter is a 429 with `Retry-After`.
 * - `no-worker`: no running worker has the language.
 * - `failed`: our own failure.
 */
export type Postponement = 'busy' | 'no-worker' | 'failed';

export type InspectionReply =
  | ({ kind: 'inspected' } & Inspection)
  | { kind: 'postponed'; reason: Postponement }
  | { kind: 'refused'; message: string };
