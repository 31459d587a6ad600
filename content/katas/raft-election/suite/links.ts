/** What the network did, as a trace tells it: when each message arrives, and which links were cut. */
import type { Cut } from '../../../../contract/trace.ts';
import { isOnLink, type WorldFault } from '../../../../grader/sim/world/faults.ts';
import type { Fate } from '../../../../grader/sim/world/schedule.ts';
import type { Turn } from './books.ts';

/** As sentences round it, so that table, diagram and sentence show the same figure. */
export const shownMs = (at: number): number => Math.round(at * 10) / 10;

/** When each message arrives, by its id: twice where it is doubled, never where it is lost. Fates are in the order in which nodes sent. */
export function arrivalsOf(happened: readonly Turn[], fates: readonly Fate[]): ReadonlyMap<number, number[]> {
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

/** Each direction of a link from when it was cut until it healed. Faults are in the order in which they struck. */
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
