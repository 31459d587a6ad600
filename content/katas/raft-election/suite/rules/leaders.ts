import { finding, type Finding } from '../../../../../grader/check/finding.ts';
import type { NodeBook, Turn, Vote } from '../book-entries.ts';
import type { Books } from '../books.ts';
import { beatMaxMs } from '../election-timers.ts';
import { lastOf } from './looking-back.ts';
import { milliseconds, Name, name, type Rule, when } from './rule.ts';

/** The first AppendEntries that a turn sent. */
const beatOf = ({ sent }: Turn) => sent.find((flight) => flight.message.type === 'AppendEntries');

export const singleLeaderPerTerm: Rule = {
  id: 'single-leader-per-term',
  title: 'At most one leader per term',
  explanation:
    'This is election safety, which everything else depends on. A node claims leadership by reporting it or by sending AppendEntries.',
  source: 'Ongaro & Ousterhout 2014, Figure 3 and §5.2',
  on: ['append-entries-sent', 'win'],
  reached: (turn) => turn.wins && beatOf(turn) !== undefined,
  check(turn, books) {
    const claimed = turn.role === 'Leader' ? turn.term : beatOf(turn)?.message.term;
    if (claimed === undefined) return null;
    const first = books.leader(claimed);
    if (first === undefined || first.node === turn.node.index) return null;
    const other = books.nodes[first.node] as NodeBook;
    // Two majorities share a voter. If one voted for both leaders, that is the explanation.
    const both = books.nodes.find((voter) => {
      const votes = books.twice(claimed, voter.index)?.map(({ candidate }) => candidate);
      return votes?.includes(other.id) === true && votes.includes(turn.node.id);
    });
    const votes = both && books.twice(claimed, both.index);
    if (both && votes) {
      const whom = ({ candidate }: Vote) => (candidate === both.id ? 'itself' : `node ${candidate}`);
      return finding`${Name(both)} voted twice in term ${claimed}, for ${whom(votes[0])} ${when(votes[0])} and for ${whom(votes[1])} ${when(votes[1])}. As a result, ${name(other)} became leader ${when(first)}, and so did ${name(turn.node)} ${when(turn, beatOf(turn) ?? turn)}.`;
    }
    const claim = when(turn, beatOf(turn) ?? turn);
    const earlier = books.votesFor(other, claimed);
    const later = books.votesFor(turn.node, claimed) + Number(turn.election);
    if (earlier < books.majority && later >= books.majority)
      return finding`${Name(other)} became leader of term ${claimed} ${when(first)} with ${earlier} of ${books.nodes.length} votes. So there were two leaders when ${name(turn.node)} was properly elected ${claim}.`;
    const how = later < books.majority ? ` with ${later} of ${books.nodes.length} votes` : '';
    return finding`${Name(other)} became leader of term ${claimed} ${when(first)}, and ${name(turn.node)} also claimed to lead that term ${claim}${how}.`;
  },
};

export const heartbeatOnWinning: Rule = {
  id: 'heartbeat-on-winning',
  title: 'A new leader sends heartbeats immediately',
  explanation:
    'The winner sends AppendEntries to every peer in the same event in which it wins. Until then, other nodes keep starting their own elections.',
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
      return finding`${Name(turn.node)} became leader of term ${turn.term} ${when(turn, turn)} but sent no AppendEntries to ${name(peer)} in that event.`;
    }
    return null;
  },
};

/** Heartbeats at least this far apart to one peer, in virtual milliseconds. */
const beatMinMs = 20;
/** Floating-point sums of delays may fall short by less than this. */
const epsilon = 1e-6;

export const heartbeatInterval: Rule = {
  id: 'heartbeat-interval',
  title: 'Heartbeats every 40 to 60 ms',
  explanation:
    'Heartbeats must arrive before a follower’s 150 ms run out, without flooding the network. More than one per peer in 20 ms is a flood.',
  source: 'Contract',
  on: ['leading'],
  reached: (turn) => turn.role === 'Leader' && !turn.wins && beatOf(turn) !== undefined,
  check(turn, books) {
    const { node, at } = turn;
    if (node.role !== 'Leader' || !node.up || node.paused) return null;
    for (let index = 0; index < books.nodes.length; index++) {
      const peer = books.nodes[index] as NodeBook;
      if (peer === node) continue;
      const last = node.beats[peer.index] as number;
      if (last === -Infinity) continue;
      if (at > dueAt(node, last) + epsilon && turn.kind !== 'resume')
        return finding`${Name(node)}, leader of term ${node.term}, sent AppendEntries to ${name(peer)} at ${milliseconds(last)} and still had not sent another ${when(turn)}, ${milliseconds(at - last)} later. The maximum is ${beatMaxMs} ms.`;
      if (turn.sent.length === 0) continue;
      const flood = floodOf(turn, peer, last);
      // `deposedLeaderSilent` reports a timer that an earlier leadership left running.
      if (flood !== null) return sentOutOfOffice(turn, books) ? null : flood;
    }
    return null;
  },
  due(node, { at, happened, books }) {
    if (node.role !== 'Leader') return null;
    for (const peer of books.nodes) {
      const last = node.beats[peer.index] as number;
      if (peer === node || last === -Infinity || at <= dueAt(node, last) + epsilon) continue;
      const beat = happened.findLast((turn) => turn.node === node && beatsTo(peer.index, turn) > 0) as Turn;
      return finding`${Name(node)}, leader of term ${node.term}, sent AppendEntries to ${name(peer)} ${when(beat)} and still had not sent another at ${milliseconds(at)}, ${milliseconds(at - last)} later. The maximum is ${beatMaxMs} ms.`;
    }
    return null;
  },
};

function floodOf(turn: Turn, peer: NodeBook, last: number): Finding | null {
  const sent = beatsTo(peer.index, turn);
  if (sent > 1)
    return finding`${Name(turn.node)} sent ${sent} AppendEntries to ${name(peer)} in one event, ${when(turn, lastBeatTo(peer.index, turn))}.`;
  if (sent === 0 || turn.at - last >= beatMinMs - epsilon) return null;
  return finding`${Name(turn.node)} sent AppendEntries to ${name(peer)} ${when(turn, lastBeatTo(peer.index, turn))}, only ${milliseconds(turn.at - last)} after the previous one. The minimum is ${beatMinMs} ms.`;
}

/** Whether a node has sent heartbeats since it started while it was not leader. */
const sentOutOfOffice = ({ node }: Turn, { happened }: Books): boolean =>
  lastOf(node, happened, (turn) => turn.role !== 'Leader' && beatOf(turn) !== undefined) !== undefined;

/**
 * The deadline for a leader's next AppendEntries after one at `last`. A node that counts ticks counts none during a
 * pause.
 */
const dueAt = (node: NodeBook, last: number): number => Math.max(last, node.resumedAt) + beatMaxMs;

function beatsTo(peer: number, { sent }: Turn): number {
  let beats = 0;
  for (const { to, message } of sent) if (to === peer && message.type === 'AppendEntries') beats++;
  return beats;
}

const lastBeatTo = (peer: number, { sent }: Turn) =>
  sent.findLast(({ to, message }) => to === peer && message.type === 'AppendEntries');

export const deposedLeaderSilent: Rule = {
  id: 'deposed-leader-silent',
  title: 'Only a leader sends AppendEntries',
  explanation:
    'Every AppendEntries claims leadership of its term, so a node that has stepped down, or never won, must not send one.',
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
    if (beat === undefined) return null;
    const peer = books.nodes[beat.to] as NodeBook;
    if (turn.role === 'Leader')
      return finding`${Name(turn.node)}, leader of term ${turn.term}, sent ${name(peer)} an AppendEntries for term ${beat.message.term} ${when(turn, beat)}.`;
    return finding`${Name(turn.node)} sent AppendEntries for term ${beat.message.term} to ${name(peer)} ${when(turn, beat)}, though it was a ${turn.role.toLowerCase()} in term ${turn.term}.`;
  },
};
