/** Finds runs that end by emptying their queues, even if they leave a little to chance while they do. */
import { badLuckMax, type Sample, type ScriptedTick } from './scripted-tick.ts';

/**
 * Every receive needs a send, so steady odds make at most half of all events receives, however uneven they are. The
 * rest is room for odds that drift.
 */
const receivesMax = 0.6;

/** How many last ticks are pooled. The more messages wait, the earlier a program starts to deliver them. */
const endings = [1, 2, 4, 8, 16];

/** The last tick, if bad luck cannot explain how many receives lead up to it, or null. */
export function drainedEndingIn({ runs }: Sample, luckMax = badLuckMax): ScriptedTick | null {
  const example = runs.find((lines) => lines.at(-1)?.kind === 'receive');
  if (!example) return null;
  for (const ticks of endings) {
    const last = runs.flatMap((lines) => lines.slice(-ticks));
    const receives = last.filter(({ kind }) => kind === 'receive').length;
    if (luckOf(receives, last.length) >= luckMax) continue;
    const when = ticks === 1 ? 'on the last tick' : `in the last ${ticks} ticks`;
    const how = `was a receive, like ${receives} of the ${last.length} events ${when} of those runs. Steady odds can’t give so many, so the ending empties the queues`;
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
