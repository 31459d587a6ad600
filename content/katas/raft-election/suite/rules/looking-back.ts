/** Rules look back at a node's turns only once they suspect it, so that all other turns cost nothing. */
import { isStart } from '#grader/sim/world/schedule.ts';
import { size, type NodeBook, type Turn } from '../books/book-entries.ts';
import type { Books } from '../books/books.ts';
import { electionMinMs } from '../books/election-timers.ts';
import { replyTo } from './rule.ts';

/** A node’s last matching turn since it started. */
export function lastOf(node: NodeBook, happened: readonly Turn[], wanted: (turn: Turn) => boolean): Turn | undefined {
  for (const turn of presentLife(node, happened)) if (wanted(turn)) return turn;
  return undefined;
}

/** A node’s turns since it last started, the latest first. */
export function* presentLife(node: NodeBook, happened: readonly Turn[]): Generator<Turn> {
  for (let event = happened.length - 1; event >= 0; event--) {
    const turn = happened[event] as Turn;
    if (turn.node !== node) continue;
    yield turn;
    if (isStart(turn.kind)) return;
  }
}

/** Floating-point sums of delays may miss by less than this, in virtual milliseconds. */
const epsilon = 1e-6;

/**
 * Whether a leader has certainly heard a majority within the last election timeout: a majority answered one round of
 * heartbeats, or gave it their votes. Leaders may count by round or by peer, and from the question or the answer. If
 * any of them could miss a majority, this says no.
 */
export function hearsMajority({ node, at, received }: Turn, { happened, majority, nodes }: Books): boolean {
  if (majority === 1) return true;
  /** A round lasts from one heartbeat to this peer to the next, since a leader may keep a timer for each peer. */
  const first = nodes.find((peer) => peer !== node) as NodeBook;
  let asked: 'AppendEntries' | 'RequestVote' = 'AppendEntries';
  let answered = answering(asked, node.term, received);
  for (const turn of presentLife(node, happened)) {
    if (turn.at <= at - electionMinMs + epsilon) return false;
    const begins = turn.sent.some(({ to, message }) => to === first.index && message.type === asked);
    if (begins && size(answered) + 1 >= majority) return true;
    if (turn.election) return false;
    if (begins) answered = 0;
    if (turn.wins) asked = 'RequestVote';
    answered |= answering(asked, node.term, turn.received);
  }
  return false;
}

/** The peer that answers such a request with yes, as a bit set. */
const answering = (asked: keyof typeof replyTo, term: number, received: Turn['received']): number =>
  received?.message.type === replyTo[asked] && received.message.granted && received.message.term === term
    ? 1 << received.from
    : 0;
