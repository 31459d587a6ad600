/** Finds queues that are emptied by design, not by chance. */
import { badLuckMax, type Sample, type ScriptedTick } from './scripted-tick.ts';

/**
 * Every receive needs a send, so steady odds make at most half of all events receives, however uneven they are. The
 * rest is room for odds that drift.
 */
const receivesMax = 0.6;

/** How many last ticks are pooled. The more messages wait, the earlier a program starts to deliver them. */
const endings = [1, 2, 4, 8, 16];

/**
 * Finds runs that end by emptying their queues, even if they leave a little to chance while they do. Returns the last
 * tick, if bad luck cannot explain how many receives lead up to it, or null.
 */
export function drainedEndingIn({ runs }: Sample, luckMax = badLuckMax): ScriptedTick | null {
  const example = runs.find((lines) => lines.at(-1)?.kind === 'receive');
  if (!example) return null;
  for (const ticks of endings) {
    const last = runs.flatMap((lines) => lines.slice(-ticks));
    const receives = last.filter(({ kind }) => kind === 'receive').length;
    if (luckOf(receives, last.length) >= luckMax) continue;
    const when = ticks === 1 ? 'on the last tick' : `in the last ${ticks} ticks`;
    const how = `was a receive, like ${receives} of the ${last.length} events ${when} of those runs. On average, at most 60% of the last events may be receives, so an ending must not empty the queues`;
    return { tick: example.length - 1, how, example };
  }
  return null;
}

/** Chernoff's bound on the chance of at least this many receives. */
function luckOf(receives: number, events: number): number {
  const share = receives / events;
  if (share <= receivesMax) return 1;
  const surprise = (seen: number, expected: number) => (seen === 0 ? 0 : seen * Math.log(seen / expected));
  return Math.exp(-events * (surprise(share, receivesMax) + surprise(1 - share, 1 - receivesMax)));
}

/**
 * The least chance that a receive is followed by anything but another receive of the same process. Equal odds give 5 in
 * 6, and half of them 5 in 12. It takes 197 such receives and no exception to accuse a simulation, so a false alarm has
 * a chance below 1e-9 per sample on this bound, and below 1e-46 with half of equal odds.
 */
const breakChanceMin = 0.1;

/**
 * Finds a process that, once it receives, keeps the following ticks until its queue is empty. Returns the earliest
 * receive that follows another, if every receive that leaves a message queued is followed so, or null.
 */
export function emptiedQueueIn({ processes, runs }: Sample, luckMax = badLuckMax): ScriptedTick | null {
  // Only with two processes does a trace reveal the receiver of a message that never arrives.
  if (processes !== 2) return null;
  let earliest: Omit<ScriptedTick, 'how'> | undefined;
  let times = 0;
  for (const lines of runs) {
    const queued = [0, 0];
    for (let tick = 1; tick < lines.length; tick++) {
      const { process, kind } = lines[tick - 1]!;
      if (kind === 'send') queued[1 - process]! += 1;
      if (kind !== 'receive') continue;
      queued[process]! -= 1;
      if (queued[process]! <= 0) continue;
      if (lines[tick]!.kind !== 'receive' || lines[tick]!.process !== process) return null;
      times += 1;
      if (!earliest || tick < earliest.tick) earliest = { tick, example: lines };
    }
  }
  if (!earliest || (1 - breakChanceMin) ** times >= luckMax) return null;
  const how = `was a second receive in a row. All ${times} times that a process received and had more messages queued, it received again on the next tick. Receive one message, not the whole queue, then draw the next process and its event afresh`;
  return { ...earliest, how };
}
