/** The sentence that several rules share for a crash between two saves. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { Flaw } from '../../world/turn.ts';
import type { Turn } from '../books/book-entries.ts';
import { Name, when } from './rule.ts';

/** Null unless the turn restarts a node from a state with this flaw. */
export function halfSaved(turn: Turn, flaw: Flaw): Finding | null {
  const { node } = turn;
  const { tear } = node;
  if (turn.kind !== 'restart' || tear?.flaw !== flaw) return null;
  const { saved } = tear;
  const whom = (id: number) => (id === node.id ? 'itself' : `node ${id}`);
  const state = `term ${saved.term} with ${saved.vote === -1 ? 'no vote' : `a vote for ${whom(saved.vote)}`}`;
  const harm: Record<Flaw, string> = {
    'older-term': `though it had been in term ${tear.term}`,
    'lost-log': 'without its log',
    'lost-vote': `though it had voted for ${whom(tear.vote)} in that term`,
    'stray-vote': 'though it never cast that vote in that term',
  };
  return finding`${Name(node)} saved ${state} ${when(tear)}, and crashed before its next save. It restarted from that state ${when(turn, saved)}, ${harm[flaw]}. Save the whole change in one call.`;
}
