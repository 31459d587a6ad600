/** Reads a node's term, vote and role as its submission reports them, and what its disk holds. */
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { inLine, isObject, numberIn } from '#content/words/reading.ts';

export interface Standing {
  term: number | null;
  /** The id that it reports as its vote. Null for no vote, and undefined if it reports nothing. */
  vote: unknown;
  /** In lower case: "leader". */
  role: string;
}

export const standingOf = ({ state }: TraceEvent): Standing => ({
  term: numberIn(state, 'currentTerm'),
  vote: state.votedFor,
  role: roleIn(state.state),
});

function roleIn(state: unknown): string {
  if (state === 'Follower') return 'follower';
  if (state === 'Candidate') return 'candidate';
  if (state === 'Leader') return 'leader';
  return typeof state === 'string' ? inLine(state, 12).toLowerCase() : '';
}

/**
 * What a restart would find. A node that has never saved starts with term 0 and no vote. Null if the trace has no
 * disks.
 */
export function diskOf({ ledger }: TraceEvent): Pick<Standing, 'term' | 'vote'> | null {
  if (!ledger || !('disk' in ledger)) return null;
  const { disk } = ledger;
  return isObject(disk) ? { term: numberIn(disk, 'currentTerm'), vote: disk.votedFor } : { term: 0, vote: null };
}

/** Whether the node crashed between two saves of this event. */
export const isCutShort = (event: TraceEvent | undefined): boolean => event?.ledger?.crashBetweenSaves === true;

/** Whether a crash would lose the vote, and whether it would lose the term. */
export function unsaved(event: TraceEvent): { vote: boolean; term: boolean } {
  const [memory, disk] = [standingOf(event), diskOf(event)];
  if (!disk) return { vote: false, term: false };
  const term = memory.term !== disk.term;
  // A crash loses a vote in memory unless the disk has it for this term. A node without a vote has none to lose.
  return { term, vote: typeof memory.vote === 'number' && (term || memory.vote !== disk.vote) };
}
