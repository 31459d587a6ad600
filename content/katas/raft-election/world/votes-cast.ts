/**
 * The votes behind each event, for the viewer. The books keep only the latest state, so this recounts them from the
 * messages.
 */
import { bringsBack, takesDown } from '#contract/verdict/faults.ts';
import type { RaftDisk, RaftMessage } from './protocol.ts';
import type { TurnOf } from './turn.ts';

/** Ids of nodes. */
export interface Votes {
  /** Whom the node has voted for in its present term, itself included, whether it remembers that or not. */
  given: number[];
  /** Whose votes it holds, its own included: as candidate of that term, or as its leader. */
  held: number[];
}

interface Voter {
  term: number;
  role: TurnOf['role'];
  /** By term. */
  given: Map<number, number[]>;
  /** The votes for its current candidacy or leadership, except its own. */
  grants: number[];
}

/** The votes of each event's node, as they stand after the event. */
export function votesAfter(
  { ids, disks }: { ids: readonly number[]; disks: readonly (RaftDisk | null)[] },
  happened: readonly TurnOf[],
): Votes[] {
  const voters = ids.map((_, index): Voter => {
    const { term, vote } = disks[index] ?? { term: 0, vote: -1 };
    return { term, role: 'Follower', given: new Map(vote === -1 ? [] : [[term, [vote]]]), grants: [] };
  });
  return happened.map((turn) => {
    const { index, id } = turn.node;
    const voter = voters[index] as Voter;
    cast(voter, turn, ids);
    count(voter, turn, ids);
    voter.term = turn.term;
    voter.role = takesDown(turn.kind) ? 'Follower' : turn.role;
    const given = voter.given.get(turn.term) ?? [];
    const stands = voter.role !== 'Follower';
    return { given: [...given], held: stands ? [...(given.includes(id) ? [id] : []), ...voter.grants] : [] };
  });
}

/** Records the votes that the turn gave, by a reply or by standing for election. */
function cast({ given }: Voter, turn: TurnOf, ids: readonly number[]): void {
  const { node, sent, election, term } = turn;
  const vote = (inTerm: number, candidate: number): void => {
    const before = given.get(inTerm) ?? [];
    if (!before.includes(candidate)) given.set(inTerm, [...before, candidate]);
  };
  for (const { to, message } of sent) {
    if (message.type === 'RequestVote' && asksAsCandidate(turn, message)) vote(message.term, node.id);
    if (message.type === 'RequestVoteReply' && message.granted) vote(message.term, ids[to] as number);
  }
  if (election) vote(term, node.id);
}

/** Records the vote that the turn received, if it counts. */
function count(voter: Voter, turn: TurnOf, ids: readonly number[]): void {
  const { received, term, election } = turn;
  if (election || term !== voter.term || takesDown(turn.kind) || bringsBack(turn.kind)) voter.grants = [];
  if (election || voter.role === 'Follower' || received?.message.type !== 'RequestVoteReply') return;
  const from = ids[received.from] as number;
  const counts = received.message.granted && received.message.term === voter.term && term === voter.term;
  if (counts && !voter.grants.includes(from)) voter.grants.push(from);
}

/** Whether a RequestVote stands for its sender's own vote. One from a follower's leftover timer does not. */
export const asksAsCandidate = ({ role, term }: Pick<TurnOf, 'role' | 'term'>, request: RaftMessage): boolean =>
  role !== 'Follower' && request.term === term;
