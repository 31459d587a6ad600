/** What a node of an election holds: the term, the vote and the role that its submission reports, and what its disk says. */
import type { TraceEvent } from '../../../../contract/trace.ts';
import { inLine, isObject, numberIn } from '../../../words/reading.ts';

export interface Standing {
  term: number | null;
  /** The id that it says it voted for; null for nobody; undefined where it does not say. */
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

/** What a restart would find; a node that has never saved begins with term 0 and no vote. Null in traces that say nothing of disks. */
export function diskOf({ ledger }: TraceEvent): Pick<Standing, 'term' | 'vote'> | null {
  if (!ledger || !('disk' in ledger)) return null;
  const { disk } = ledger;
  return isObject(disk) ? { term: numberIn(disk, 'currentTerm'), vote: disk.votedFor } : { term: 0, vote: null };
}

/** Whether a crash would lose the vote, and whether it would lose the term. */
export function unsaved(event: TraceEvent): { vote: boolean; term: boolean } {
  const [memory, disk] = [standingOf(event), diskOf(event)];
  if (!disk) return { vote: false, term: false };
  const term = memory.term !== disk.term;
  // Without a vote of this term on disk, a vote in memory is lost; that there is none cannot be.
  return { term, vote: typeof memory.vote === 'number' && (term || memory.vote !== disk.vote) };
}
