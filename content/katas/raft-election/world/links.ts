/** The network's part of a trace: when each message arrives, and which links were cut. */
import type { Cut } from '#contract/verdict/trace.ts';
import { isOnLink, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate } from '#grader/sim/world/schedule.ts';
import type { TurnOf } from './turn.ts';

/** Rounds a time as messages do, so that the table, the diagram and the message show the same figure. */
export const shownMs = (at: number): number => Math.round(at * 10) / 10;

/** Arrival times by message id: two for a duplicated message, none for a lost one. `fates` must be in sending order. */
export function arrivalsOf(happened: readonly TurnOf[], fates: readonly Fate[]): ReadonlyMap<number, number[]> {
  const arrivals = new Map<number, number[]>();
  let next = 0;
  for (const { at, sent } of happened) {
    for (const { id } of sent) {
      const fate = fates[next++];
      if (fate === undefined) return arrivals;
      const delays = [fate.outcome, fate.duplicate].filter((delay) => typeof delay === 'number');
      arrivals.set(
        id,
        delays.sort((a, b) => a - b).map((delay) => shownMs(at + delay)),
      );
    }
  }
  return arrivals;
}

/** When each direction of a link was cut and healed. `faults` must be in order of time. */
export function cutsOf(faults: readonly WorldFault[]): Cut[] {
  const cuts: Cut[] = [];
  const open = new Map<string, Cut>();
  for (const fault of faults) {
    if (!isOnLink(fault)) continue;
    const { node: from, to } = fault;
    const link = `${from} ${to}`;
    const cut = open.get(link);
    if (fault.kind === 'heal') {
      if (cut !== undefined) cut.until = shownMs(fault.at);
      open.delete(link);
    } else if (fault.kind === 'cut' && cut === undefined) {
      const begun: Cut = { from, to, since: shownMs(fault.at) };
      cuts.push(begun);
      open.set(link, begun);
    }
  }
  return cuts;
}
