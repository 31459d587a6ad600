/** Rules for counting votes: a majority is necessary to lead, and enough. */
import { takesDown } from '#contract/verdict/faults.ts';
import { finding, omission } from '#grader/check/finding.ts';
import { size, type NodeBook, type Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { lastOf, presentLife } from './looking-back.ts';
import { milliseconds, name, Name, receives, when, type Rule } from './rule.ts';

export const leaderHasMajority: Rule = {
  id: 'leader-has-majority',
  title: 'A leader holds the votes of a majority, its own included',
  headline: 'A node became leader without a majority',
  explanation:
    'Only one candidate per term can have more than half the cluster behind it. Count a vote twice, count an old one, or settle for half, and a second node can win too.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['win'],
  reached: ({ wins }) => wins,
  check(turn, books) {
    const { node, term } = turn;
    // Only a candidate has a tally. `higherTermAdopted` reports a leader, and `leaderStoodForElection` a follower.
    if (!turn.wins || (node.role !== 'Candidate' && !turn.election)) return null;
    // If its vote for itself was its second, the count is right, and `oneVotePerTerm` has reported the vote.
    const cast = books.twice(term, node.index) ?? [books.vote(term, node.index)];
    const own = turn.election || cast.some((vote) => vote?.candidate === node.id);
    const votes = size(books.grantsWith(turn)) + Number(own);
    if (votes >= books.majority) return null;
    const whose = `${votes} of ${books.nodes.length} votes, its own ${own ? 'included' : 'not included'}; a majority is ${books.majority}`;
    const counted = countedWrongly(turn, books);
    if (counted === null)
      return finding`${Name(node)} became leader of term ${term} ${when(turn, turn)} with ${whose}.`;
    const { what, reply, but } = counted;
    return finding`${what} ${when(reply)}, ${but}. ${Name(node)} became leader of term ${term} ${when(turn, turn)} with ${whose}.`;
  },
};

/** The last reply that a candidate seems to have counted wrongly, and why it does not count. */
function countedWrongly(turn: Turn, { happened, nodes }: Books): { what: string; reply: Turn; but: string } | null {
  const replies = [turn, ...presentLife(turn.node, happened)].filter((one) => receives(one, 'RequestVoteReply'));
  for (const [index, reply] of replies.entries()) {
    const { from, message } = reply.received as NonNullable<Turn['received']>;
    const sender = Name(nodes[from] as NodeBook);
    if (!message.granted)
      return { what: `${sender}’s refusal reached ${name(turn.node)}`, reply, but: 'but does not count as a vote' };
    const what = `${sender}’s vote for term ${message.term} reached ${name(turn.node)}`;
    if (message.term < turn.term) return { what, reply, but: `but does not count in term ${turn.term}` };
    const sameGrant = ({ received }: Turn) =>
      received?.from === from && received.message.granted && received.message.term === message.term;
    const before = replies.slice(index + 1).some(sameGrant);
    if (before) return { what: `${what} again`, reply, but: 'but counts only once' };
  }
  return null;
}

export const wonElectionTaken: Rule = {
  id: 'won-election-taken',
  title: 'A candidate with a majority becomes leader immediately',
  headline: 'A candidate won but did not lead',
  explanation:
    'The voters have spent their votes, so nobody else can win this term. Until the winner takes over, the cluster has no leader. A lone node’s own vote is already a majority.',
  source: 'Ongaro & Ousterhout 2014, §5.2',
  on: ['vote-reply-received', 'election'],
  reached: ({ wins }) => wins,
  check(turn, books) {
    const candidacy =
      turn.election ||
      (turn.node.role === 'Candidate' &&
        turn.term === turn.node.term &&
        !takesDown(turn.kind) &&
        turn.received?.message.type === 'RequestVoteReply');
    if (!candidacy || turn.role === 'Leader') return null;
    const votes = size(books.grantsWith(turn)) + 1;
    if (votes < books.majority) return null;
    return omission(
      finding`${Name(turn.node)} held ${votes} of ${books.nodes.length} votes in term ${turn.term} ${when(turn, turn)}, a majority, but was not leader after that event.${secondThoughts(turn, books)}${beyondIndexes(books.nodes)}`,
    );
  },
};

/**
 * A peer's refusal of an older request may arrive before or after its vote. A node that keeps only each peer's first or
 * last answer loses that vote.
 */
function secondThoughts(turn: Turn, books: Books): string {
  const answerIn = ({ received }: Turn) =>
    received?.message.type === 'RequestVoteReply' && received.message.term === turn.term ? received : null;
  const refusal = lastOf(turn.node, books.happened, (one) => {
    const answer = answerIn(one);
    return answer !== null && !answer.message.granted && ((books.grantsWith(turn) >> answer.from) & 1) === 1;
  });
  if (!refusal?.received) return '';
  const { from } = refusal.received;
  const votedBefore = lastOf(turn.node, books.happened, (one) => {
    const answer = answerIn(one);
    return one.event < refusal.event && answer?.from === from && answer.message.granted;
  });
  const outcome = votedBefore
    ? `it does not cancel the vote that had arrived at ${milliseconds(votedBefore.at)}`
    : 'the vote that followed counts';
  return ` A refusal from ${name(books.nodes[from] as NodeBook)} had arrived at ${milliseconds(refusal.at)}; it may have answered an older request, and ${outcome}.`;
}

/** A node that uses ids as indexes loses votes only if an id is not a valid index. */
function beyondIndexes(nodes: readonly NodeBook[]): string {
  const far = nodes.find(({ id }) => id >= nodes.length);
  return far ? ` Node ids are not indices: this cluster of ${nodes.length} has a node with id ${far.id}.` : '';
}
