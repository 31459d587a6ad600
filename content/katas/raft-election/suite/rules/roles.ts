/** Rules about how a role begins and ends. */
import { finding } from '#grader/check/finding.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { electionMinMs } from '../books/election-timers.ts';
import { hearsMajority } from './looking-back.ts';
import { article, Name, name, receives, type Rule, when } from './rule.ts';

export const leaderStoodForElection: Rule = {
  id: 'leader-stood-for-election',
  title: 'Every leader was a candidate in its term, even a lone node',
  headline: 'A follower became leader',
  explanation:
    'Votes are given to a candidate, for one term. A node that has stepped down has accepted another outcome, and must stand again in a new term before it can lead.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['win'],
  reached: ({ wins }) => wins,
  check(turn, { majority }) {
    const { node } = turn;
    if (!turn.wins || turn.election || node.role !== 'Follower') return null;
    if (majority > 1)
      return finding`${Name(node)} was a follower in term ${turn.term} and became its leader ${when(turn, turn)}. Only a candidate can win: votes that reach a follower do not count.`;
    return finding`${Name(node)} became leader of term ${turn.term} ${when(turn, turn)} without an election. Even a lone node must first increment its term and vote for itself.`;
  },
};

export const leaderLeadsOn: Rule = {
  id: 'leader-leads-on',
  title: 'A leader gives up its term only for good reason, and only to become a follower',
  headline: 'A leader abandoned its term',
  explanation:
    'Each needless change of leader stalls the cluster. Only a higher term deposes a leader, although it may step down after an election timeout without hearing from a majority.',
  source: 'Ongaro & Ousterhout 2014, §5.1; Ongaro 2014, §6.2; contract',
  on: ['role-changed', 'election'],
  reached: (turn, before) => before.role === 'Leader' && receives(turn, 'AppendEntriesReply'),
  check(turn, books) {
    const { node } = turn;
    if (node.role !== 'Leader' || (turn.role === 'Leader' && !turn.election)) return null;
    if (turn.term < node.term || !ownDoing(turn)) return null;
    if (turn.election)
      return finding`${Name(node)} led term ${node.term} until it started an election for term ${turn.term} ${when(turn, turn)}. A leader must not stand, so it must stop or ignore its election timer. If it loses its majority, it may become a follower, and must then wait for a whole timeout.`;
    if (!hearsMajority(turn, books)) return null;
    return finding`${Name(node)} led term ${node.term}, and a majority, itself included, had answered it within the last ${electionMinMs} ms, but it became a ${turn.role.toLowerCase()} ${when(turn, turn)}, ${occasionOf(turn, books)}. Only a higher term, or an election timeout without a majority, may make a leader step down.`;
  },
};

export const candidateStands: Rule = {
  id: 'candidate-stands',
  title: 'A node stays a candidate until the election is decided or times out',
  headline: 'A candidate gave up',
  explanation:
    'One refusal or rival does not decide an election: a majority may still be on its way. A candidate that gives up wastes those votes, and the cluster waits longer for a leader.',
  source: 'Ongaro & Ousterhout 2014, §5.2; contract',
  on: ['role-changed'],
  reached: (turn, before) => before.role === 'Candidate' && (turn.election || receives(turn, 'RequestVoteReply')),
  check(turn, books) {
    const { node } = turn;
    if (node.role !== 'Candidate' || turn.role !== 'Follower' || turn.term !== node.term || !ownDoing(turn))
      return null;
    const then =
      turn.received === null
        ? 'When a candidate times out, it must start the next election in the same event.'
        : 'Only a higher term, or a leader in its own term, may turn a candidate into a follower.';
    return finding`${Name(node)}, a candidate in term ${node.term}, became a follower ${when(turn, turn)}, ${occasionOf(turn, books)}. ${then}`;
  },
};

/** Whether no message deposed the node. `olderTermRefused` looks at what messages of an older term do. */
function ownDoing({ kind, node, received }: Turn): boolean {
  if (received === null) return kind === 'timer';
  const { type, term } = received.message;
  return term === node.term && type !== 'AppendEntries';
}

/** "when it received a RequestVote for that term from node 2". */
function occasionOf({ received }: Turn, { nodes }: Books): string {
  if (received === null) return 'when a timer fired';
  const { type, granted } = received.message;
  const sender = name(nodes[received.from] as NodeBook);
  if (type === 'RequestVoteReply' && !granted) return `when ${sender} refused its vote`;
  if (type === 'AppendEntriesReply' && !granted) return `when ${sender} refused a heartbeat`;
  return `when it received ${article(type)} for that term from ${sender}`;
}
