/**
 * Finds messages that a queue dropped in a burst between two processes. A trace shows no queue, and a message that never
 * arrives may only be delayed, or lie under newer ones. So this accuses a simulation only after ruling out both.
 */
import { type Line, sendsOf } from '../../world/simulated.ts';
import { burstIn, usualLengthMax } from '../schedules/steering.ts';

export interface Dropped {
  sender: number;
  sent: number;
  /** The ticks of the sends that no run received. */
  missing: readonly number[];
  /** When one run's receiver had nothing else left to receive. */
  caughtUpAt: number;
  /** That run's seed. */
  seed: number;
  runs: number;
}

/** A slow network still delivers in this many last ticks of a run. */
const lateTicks = 100;

/**
 * Each time that a receiver catches up with the later messages, a missing one is next, unless a new one comes first.
 * With steady odds, catching up this often in `runsMax` runs takes about one receive for two sends. The missing ones then
 * lose every such race with a chance near (2/3)^60, or 3e-11.
 */
const catchUpsMin = 60;
const runsMax = 64;
/** Gives a network that releases messages by chance over a thousand ticks to release one. */
const runsMin = 12;

/**
 * The ticks of the burst's sends that were never received, or none if a delay could explain them. The burst's numbers
 * repeat with this `period`, so a longer row of missing messages drew the same delays as those that arrived.
 */
export function missingFrom(lines: readonly Line[], sender: number, period: number): number[] {
  const sent = burstIn(lines, sender);
  const sends = sendsOf(lines);
  const received = new Set(sends);
  const missing = Array.from({ length: sent }, (_, tick) => tick).filter((tick) => !received.has(tick));
  const row = Math.max(period, usualLengthMax);
  const hasRow = missing.some((tick, index) => missing[index + row] === tick + row);
  const isStillArriving = sends.slice(-lateTicks).some((sentAt) => sentAt !== undefined && sentAt < sent);
  // The first and last sends may have drawn other numbers, so their arrival proves nothing.
  const hasArrival = sends.some((sentAt) => sentAt !== undefined && sentAt > 0 && sentAt < sent - 1);
  return hasRow && hasArrival && !isStillArriving ? missing : [];
}

/** `runWith` plays the same burst and receives each time, and leaves the rest to its seed. */
export function droppedIn(runWith: (seed: number) => readonly Line[], sender: number, period: number): Dropped | null {
  const first = runWith(0);
  const missing = missingFrom(first, sender, period);
  if (missing.length === 0) return null;
  const catchUps: Pick<Dropped, 'seed' | 'caughtUpAt'>[] = [];
  for (let seed = 1; seed <= runsMax; seed++) {
    const lines = runWith(seed);
    const missingHere = new Set(missingFrom(lines, sender, period));
    if (!missing.every((tick) => missingHere.has(tick))) return null;
    // Until two runs differ, the steering may be what keeps a message waiting.
    const freeFrom = lines.findIndex(({ kind }, tick) => kind !== first[tick]?.kind);
    if (freeFrom < 0) return null;
    for (const caughtUpAt of catchUpsIn(lines, sender, missing.length))
      if (caughtUpAt > freeFrom) catchUps.push({ seed, caughtUpAt });
    if (seed < runsMin || catchUps.length < catchUpsMin) continue;
    const earliest = catchUps.sort((a, b) => a.caughtUpAt - b.caughtUpAt)[0]!;
    return { ...earliest, sender, sent: burstIn(first, sender), missing, runs: seed + 1 };
  }
  return null;
}

/** The ticks at which a message from after the burst was received, and only the missing ones were left. */
function catchUpsIn(lines: readonly Line[], sender: number, missing: number): number[] {
  const sent = burstIn(lines, sender);
  const sends = sendsOf(lines);
  let waiting = 0;
  return lines.flatMap(({ process, kind }, tick) => {
    if (process === sender && kind === 'send') waiting += 1;
    if (process === sender || kind !== 'receive') return [];
    waiting -= 1;
    return waiting === missing && (sends[tick] ?? 0) >= sent ? [tick] : [];
  });
}
