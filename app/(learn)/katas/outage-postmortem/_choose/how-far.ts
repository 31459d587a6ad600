/** A learner's progress on one incident. Pure. */
import type { WritingRow } from '#domain/work/writing/versions.ts';

export type HowFar =
  | { kind: 'none' }
  /** The incident has an open attempt. */
  | { kind: 'open' }
  /** Practice has shown its key, but nothing was submitted. */
  | { kind: 'seen' }
  /** `id` is the writing in that state. If it is `early`, it came before its assignments opened. */
  | { kind: WritingRow['state']['kind']; id: string; early?: true };

type Written = Pick<WritingRow, 'id' | 'incident' | 'state' | 'createdAt'>;

/**
 * An open attempt takes precedence, then any accepted analysis, then the newest. `open` is the open attempt's incident.
 */
export function howFar(incident: string, writings: readonly Written[], open: string | null, opensMs = 0): HowFar {
  if (open === incident) return { kind: 'open' };
  const own = writings
    .filter((writing) => writing.incident === incident)
    .toSorted((one, other) => other.createdAt.getTime() - one.createdAt.getTime());
  const shown = own.find(({ state }) => state.kind === 'accepted') ?? own[0];
  if (shown === undefined) return { kind: 'none' };
  return { kind: shown.state.kind, id: shown.id, ...(shown.createdAt.getTime() < opensMs && { early: true }) };
}

/** Whether another analysis would add nothing to the standard, because one is accepted or awaits review. */
export const countsAlready = ({ kind }: HowFar): boolean => kind === 'accepted' || kind === 'waiting';
