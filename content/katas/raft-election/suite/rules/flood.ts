/** Tells a flood of heartbeats from what the prompt allows: regular ones, and extra ones in between. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { NodeBook, Turn } from '../books/book-entries.ts';
import { beatMaxMs } from '../books/election-timers.ts';
import { presentLife } from './looking-back.ts';
import { milliseconds, Name, name, when } from './rule.ts';

/** The least time between two regular heartbeats to one peer, and between two extra ones. */
const regularMinMs = 40;
const extraMinMs = 20;
/** How many of the last heartbeats are compared. A steady flood shows within four. */
const beatsCompared = 8;
/** Floating-point sums of delays may fall short by less than this. */
const epsilon = 1e-6;

/** How many AppendEntries a turn sent to the peer with this index. */
export function beatsTo(peer: number, { sent }: Turn): number {
  let beats = 0;
  for (const { to, message } of sent) if (to === peer && message.type === 'AppendEntries') beats++;
  return beats;
}

/** `last` is the time of the leader's previous heartbeat to the peer. */
export function floodOf(turn: Turn, peer: NodeBook, last: number, happened: readonly Turn[]): Finding | null {
  const sent = beatsTo(peer.index, turn);
  if (sent === 0 || (sent === 1 && turn.at - last >= extraMinMs - epsilon)) return null;
  const beats = lastBeats(turn, peer, happened);
  const count = tooMany(beats.map(({ at }) => turn.at - at));
  if (count === null) return null;
  const previous = beats[1] as Turn;
  const first = beats[count - 1] as Turn;
  const flight = turn.sent.findLast(({ to, message }) => to === peer.index && message.type === 'AppendEntries');
  const allowed = `Heartbeats must come every ${regularMinMs}–${beatMaxMs} ms, with at most one extra every ${extraMinMs} ms.`;
  if (first === turn)
    return finding`${Name(turn.node)} sent ${sent} AppendEntries to ${name(peer)} in one event, ${when(turn, flight)}. ${allowed}`;
  return finding`${Name(turn.node)} sent ${count} AppendEntries to ${name(peer)} within ${milliseconds(turn.at - first.at)}, the last ${when(turn, flight)}, only ${milliseconds(turn.at - previous.at)} after the previous one. ${allowed}`;
}

/**
 * The turn of each of this leadership's last heartbeats to the peer, the latest first. The one that a win requires is
 * neither regular nor extra, so it is left out.
 */
function lastBeats(turn: Turn, peer: NodeBook, happened: readonly Turn[]): Turn[] {
  const each = (one: Turn): Turn[] => new Array<Turn>(beatsTo(peer.index, one)).fill(one).slice(Number(one.wins));
  const beats = each(turn);
  if (turn.wins) return beats;
  for (const earlier of presentLife(turn.node, happened)) {
    beats.push(...each(earlier));
    if (earlier.wins || beats.length >= beatsCompared) break;
  }
  return beats;
}

/**
 * The fewest heartbeats that cannot be divided into regular and extra ones, or null if all can. A node does not say
 * which are which, so this tries every division.
 *
 * @param agesMs how long ago each was sent, the latest first
 */
function tooMany(agesMs: readonly number[]): number | null {
  let divisions = [{ regular: -Infinity, extra: -Infinity }];
  for (const [index, age] of agesMs.slice(0, beatsCompared).entries()) {
    divisions = divisions.flatMap(({ regular, extra }) => [
      ...(age - regular >= regularMinMs - epsilon ? [{ regular: age, extra }] : []),
      ...(age - extra >= extraMinMs - epsilon ? [{ regular, extra: age }] : []),
    ]);
    if (divisions.length === 0) return index + 1;
  }
  return null;
}
