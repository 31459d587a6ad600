import { finding, type Finding, omission } from '#grader/check/finding.ts';
import type { NodeBook, Turn, Vote } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { beatMaxMs } from '../books/election-timers.ts';
import { beatsTo, floodOf } from './flood.ts';
import { lastTimerOf, withLastCall } from './last-calls.ts';
import { presentLife } from './looking-back.ts';
import { headed, milliseconds, Name, name, type Rule, when } from './rule.ts';

/** The first AppendEntries that a turn sent. */
const beatOf = ({ sent }: Turn) => sent.find((flight) => flight.message.type === 'AppendEntries');

export const singleLeaderPerTerm: Rule = {
  id: 'single-leader-per-term',
  title: 'At most one leader per term',
  headline: 'Two leaders in one term',
  explanation:
    'Two leaders would each accept writes and tell the others to store them, so the nodes’ data would diverge. Everything else in Raft relies on this never happening.',
  harm: true,
  source: 'Ongaro & Ousterhout 2014, Figure 3 and §5.2',
  on: ['append-entries-sent', 'win'],
  reached: (turn) => turn.wins && beatOf(turn) !== undefined,
  check(turn, books) {
    const claimed = turn.role === 'Leader' ? turn.term : beatOf(turn)?.message.term;
    if (claimed === undefined) return null;
    const first = books.leader(claimed);
    if (first === undefined || first.node === turn.node.index) return null;
    const other = books.nodes[first.node] as NodeBook;
    // A peer that the judge plays has no events to draw. A node that rivals it has also broken a rule of its own.
    if (other.scripted) return null;
    const won = books.happened[first.event] as Turn;
    // A leader is right to send its heartbeat, so only a claim from another role has a line to blame.
    const claim = when(turn, turn.role === 'Leader' ? turn : (beatOf(turn) ?? turn));
    if (won.role !== 'Leader' || won.term !== claimed || turn.role !== 'Leader')
      return finding`${Name(other)} ${claims(won, claimed)} ${when(first)}, and ${name(turn.node)} ${claims(turn, claimed)} ${claim}.`;
    // Two majorities share a voter. If one voted for both leaders, that is the explanation.
    const both = books.nodes.find((voter) => {
      const votes = books.twice(claimed, voter.index)?.map(({ candidate }) => candidate);
      return [won, turn].every((win) => votes?.includes(win.node.id) === true && heldVoteOf(voter, win, books));
    });
    const votes = both && books.twice(claimed, both.index);
    if (both && votes) {
      const whom = ({ candidate }: Vote) => (candidate === both.id ? 'itself' : `node ${candidate}`);
      return finding`${Name(both)} voted twice in term ${claimed}, for ${whom(votes[0])} ${when(votes[0])} and for ${whom(votes[1])} ${when(votes[1])}. As a result, ${name(other)} became leader ${when(first)}, and so did ${name(turn.node)} ${claim}.`;
    }
    const tally = (votes: number) => (votes < books.majority ? `, with ${votes} of ${books.nodes.length} votes` : '');
    const earlier = tally(first.votes);
    const later = tally(books.votesHeld(turn));
    if (earlier !== '' && earlier === later)
      return finding`${Name(other)} became leader of term ${claimed} ${when(first)}, and so did ${name(turn.node)} ${claim}. Each had only ${first.votes} of ${books.nodes.length} votes.`;
    if (earlier !== '')
      return finding`${Name(other)} became leader of term ${claimed} ${when(first)}${earlier}. ${Name(turn.node)} became its leader too ${claim}${later}.`;
    return finding`${Name(other)} became leader of term ${claimed} ${when(first)}, and so did ${name(turn.node)} ${claim}${later}.`;
  },
};

/** Whether the voter's vote had reached the winner by its win. One that was still on its way explains nothing. */
function heldVoteOf(voter: NodeBook, win: Turn, { happened }: Books): boolean {
  if (voter === win.node) return true;
  return [...happened.slice(0, win.event), win].some(({ node, received }) => {
    if (node !== win.node || received?.from !== voter.index) return false;
    const { type, granted, term } = received.message;
    return type === 'RequestVoteReply' && granted && term === win.term;
  });
}

const claims = ({ role, term }: Turn, claimed: number): string =>
  role === 'Leader' && term === claimed
    ? `became leader of term ${claimed}`
    : `sent a heartbeat as if it led term ${claimed}`;

export const heartbeatOnWinning: Rule = {
  id: 'heartbeat-on-winning',
  title: 'A new leader sends heartbeats immediately',
  headline: 'A new leader left a peer without a heartbeat',
  explanation:
    'The other nodes learn of the win only from a heartbeat. Until it arrives their timers keep running, and one of them may start a new election.',
  source: 'Ongaro & Ousterhout 2014, §5.2; contract',
  on: ['win'],
  reached: (turn) => turn.wins && beatOf(turn) !== undefined,
  check(turn, books) {
    if (!turn.wins || (turn.node.role === 'Leader' && !turn.election)) return null;
    for (const peer of books.nodes) {
      if (
        peer === turn.node ||
        turn.sent.some((flight) => flight.to === peer.index && flight.message.type === 'AppendEntries')
      )
        continue;
      return omission(
        finding`${Name(turn.node)} became leader of term ${turn.term} ${when(turn, turn)} but sent no AppendEntries to ${name(peer)} in that event.`,
      );
    }
    return null;
  },
};

/** Floating-point sums of delays may fall short by less than this. */
const epsilon = 1e-6;

export const heartbeatInterval: Rule = {
  id: 'heartbeat-interval',
  title: 'A leader sends each peer a heartbeat every 40 to 60 ms',
  headline: 'Heartbeats came at the wrong pace',
  explanation:
    'A follower that hears nothing for 150 ms may start an election, so heartbeats must keep coming, even to a silent peer. Far more than that only floods the network.',
  source: 'Contract',
  on: ['leading', 'win'],
  reached: (turn) => turn.role === 'Leader' && !turn.wins && beatOf(turn) !== undefined,
  check(turn, books) {
    const { node, at } = turn;
    if (!turn.wins && (node.role !== 'Leader' || !node.up || node.paused)) return null;
    for (let index = 0; index < books.nodes.length; index++) {
      const peer = books.nodes[index] as NodeBook;
      if (peer === node) continue;
      const last = turn.wins ? -Infinity : (node.beats[peer.index] as number);
      if (last !== -Infinity && at > dueAt(node, last) + epsilon && turn.kind !== 'resume')
        return lateBeat(node, peer, turn, books);
      if (turn.sent.length === 0) continue;
      const flood = floodOf(turn, peer, last, books.happened);
      // `deposedLeaderSilent` reports a timer that an earlier leadership left running.
      if (flood !== null)
        return sentOutOfOffice(turn, books) ? null : headed('A leader sent too many heartbeats', flood);
    }
    return null;
  },
  due(node, { at, books }) {
    if (node.role !== 'Leader') return null;
    for (const peer of books.nodes) {
      const last = node.beats[peer.index] as number;
      if (peer === node || last === -Infinity || at <= dueAt(node, last) + epsilon) continue;
      return lateBeat(node, peer, { at }, books);
    }
    return null;
  },
};

/** Whether a node has sent heartbeats since it started, in an event that it neither began nor ended as leader. */
const sentOutOfOffice = ({ node }: Turn, { happened }: Books): boolean =>
  [...presentLife(node, happened)].some(
    (turn, age, life) => turn.role !== 'Leader' && life[age + 1]?.role !== 'Leader' && beatOf(turn) !== undefined,
  );

/**
 * The deadline for a leader's next AppendEntries after one at `last`. A node that counts ticks counts none during a
 * pause.
 */
const dueAt = (node: NodeBook, last: number): number => Math.max(last, node.resumedAt) + beatMaxMs;

/** The turn of a node's last AppendEntries to a peer. There must be one. */
const lastBeat = (node: NodeBook, peer: NodeBook, happened: readonly Turn[]): Turn =>
  happened.findLast((turn) => turn.node === node && beatsTo(peer.index, turn) > 0) as Turn;

function lateBeat(node: NodeBook, peer: NodeBook, now: Turn | { at: number }, books: Books): Finding {
  const last = lastBeat(node, peer, books.happened);
  const beats = 'event' in now && beatsTo(peer.index, now) > 0;
  const next = beats ? 'the next only' : 'still had not sent another';
  const then = 'event' in now ? when(now) : `at ${milliseconds(now.at)}`;
  const paused =
    node.resumedAt > last.at ? `, counted from the end of its pause at ${milliseconds(node.resumedAt)}` : '';
  const found = finding`${Name(node)}, leader of term ${node.term}, sent AppendEntries to ${name(peer)} ${when(last)} and ${next} ${then}, ${milliseconds(now.at - last.at)} later. The maximum is ${beatMaxMs} ms${paused}.${silenceOf(node, peer, books)}`;
  const headline = beats ? 'A heartbeat came too late' : 'A leader missed a heartbeat';
  return withLastCall(headed(headline, omission(found)), lastTimerOf(node, last.event, books));
}

/** Some leaders give up on a peer that leaves several heartbeats unanswered. */
function silenceOf(node: NodeBook, peer: NodeBook, { happened }: Books): string {
  let unanswered = 0;
  for (const turn of presentLife(node, happened)) {
    unanswered += beatsTo(peer.index, turn);
    if (turn.wins || turn.received?.from === peer.index) break;
  }
  return unanswered > 1 ? ` It had received no answer to the last ${unanswered}.` : '';
}

/** A leader may send its heartbeats, and find later in the same tick that it has lost its majority. */
const beatsAndStepsDown = ({ kind, node, role, term, sent }: Turn): boolean =>
  kind === 'timer' &&
  node.role === 'Leader' &&
  role === 'Follower' &&
  term === node.term &&
  sent.every(({ message }) => message.term === term);

export const deposedLeaderSilent: Rule = {
  id: 'deposed-leader-silent',
  title: 'Only a leader sends AppendEntries',
  headline: 'A node sent heartbeats for a term that it did not lead',
  explanation:
    'Every heartbeat claims to come from the leader of its term. Followers believe it, so they follow a node that does not lead, and put off electing one that does.',
  source: 'Ongaro & Ousterhout 2014, §5.1',
  on: ['append-entries-sent'],
  reached: ({ kind, role }, before) => kind === 'receive' && before.role === 'Leader' && role !== 'Leader',
  check(turn, books) {
    if (
      turn.role === 'Leader' &&
      !turn.sent.some((flight) => flight.message.type === 'AppendEntries' && flight.message.term !== turn.term)
    )
      return null;
    const beat = beatOf(turn);
    if (beat === undefined || beatsAndStepsDown(turn)) return null;
    const peer = books.nodes[beat.to] as NodeBook;
    if (turn.role === 'Leader')
      return finding`${Name(turn.node)}, leader of term ${turn.term}, sent ${name(peer)} an AppendEntries for term ${beat.message.term} ${when(turn, beat)}.`;
    return finding`${Name(turn.node)} sent AppendEntries for term ${beat.message.term} to ${name(peer)} ${when(turn, beat)}, though it was a ${turn.role.toLowerCase()} in term ${turn.term}.`;
  },
};
