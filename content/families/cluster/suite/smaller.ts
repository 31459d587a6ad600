/** The ways to shrink a cluster's schedule, once it lists its fates. Each yields its boldest candidates first. */
import { withoutChunks } from '#grader/check/shrink.ts';
import { isOnLink, renumbered, undoes, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate, WorldSchedule } from '#grader/sim/world/schedule.ts';

/** A copy of a kata's schedule with these settings of its world changed. */
export const withWorld = <Schedule extends { world: WorldSchedule<unknown> }>(
  schedule: Schedule,
  changes: Partial<Schedule['world']>,
): Schedule => ({
  ...schedule,
  world: { ...schedule.world, ...changes },
});

/** A node's index once another is gone. */
export const indexWithout = (node: number, gone: number): number => (node > gone ? node - 1 : node);

export const nodesWithout = (nodes: readonly number[], gone: number): number[] =>
  nodes.filter((node) => node !== gone).map((node) => indexWithout(node, gone));

/** Removes a node with its messages and faults. Later nodes move down by one index. */
export function worldWithout<D>(world: WorldSchedule<D>, gone: number): WorldSchedule<D> {
  const moved = (node: number): number => indexWithout(node, gone);
  const fates = world.fates?.filter(({ from, to }) => from !== gone && to !== gone);
  return {
    ...world,
    ids: world.ids.toSpliced(gone, 1),
    disks: world.disks.toSpliced(gone, 1),
    drawsOf: world.ids.map((_, index) => world.drawsOf?.[index] ?? index).toSpliced(gone, 1),
    faults: world.faults.flatMap(
      (fault) => renumbered(fault, (node) => (node === gone ? undefined : moved(node))) ?? [],
    ),
    fates: fates?.map((fate) => ({ ...fate, from: moved(fate.from), to: moved(fate.to) })) ?? null,
  };
}

export function* fewerFaults({ faults }: WorldSchedule<unknown>): Generator<WorldFault[]> {
  for (const pairs of withoutChunks(faultPairs(faults)))
    if (pairs.length * 2 <= faults.length) yield pairs.flat().sort((a, b) => a.at - b.at);
}

/** Pairs each fault with its repair. Shrinking removes them together, so that every fault still ends. */
function faultPairs(faults: readonly WorldFault[]): WorldFault[][] {
  const rest = [...faults];
  const pairs: WorldFault[][] = [];
  while (rest.length > 0) {
    const begin = rest.shift() as WorldFault;
    const at = rest.findIndex((fault) => undoes(fault, begin));
    pairs.push(at === -1 ? [begin] : [begin, ...rest.splice(at, 1)]);
  }
  return pairs;
}

/** The fates that a schedule must list: any other message arrives once, after the shortest delay. */
export const unusualFates = ({ fates, network }: Pick<WorldSchedule<unknown>, 'fates' | 'network'>): Fate[] =>
  (fates ?? []).filter(({ outcome, duplicate }) => outcome !== network.delayMinMs || duplicate !== undefined);

export function fewerFates(world: WorldSchedule<unknown>): Iterable<Fate[]> {
  const unusual = unusualFates(world);
  return unusual.length < (world.fates?.length ?? 0) ? [unusual] : withoutChunks(unusual);
}

/** Cuts each wait between two decisions to 1 ms, a quarter or a half. `own` are the kata's, beside the faults. */
export function* shorterWaits<D, Decision extends { at: number }>(
  world: WorldSchedule<D>,
  own: readonly Decision[],
): Generator<{ world: WorldSchedule<D>; own: Decision[] }> {
  const times = [...new Set([...world.faults, ...own].map(({ at }) => at))].sort((a, b) => a - b);
  for (const [index, at] of times.entries()) {
    const wait = at - (times[index - 1] ?? 0);
    if (wait < 4) continue;
    for (const rest of [1, wait / 4, wait / 2]) {
      const earlier = Math.floor(wait - rest);
      const moved = (time: number): number => (time >= at ? time - earlier : time);
      const faults = world.faults.map((fault) => ({ ...fault, at: moved(fault.at) }));
      yield {
        // The calm begins, and the schedule ends, that much sooner, too.
        world: { ...world, faults, calmAt: moved(world.calmAt), endAt: moved(world.endAt) },
        own: own.map((decision) => ({ ...decision, at: moved(decision.at) })),
      };
    }
  }
}

/** Loses messages that a failure may not need. This makes an execution shorter, but its schedule no smaller. */
export function* moreLosses(fates: readonly Fate[]): Generator<Fate[]> {
  const lost = ({ from, to, nth }: Fate): Fate => ({ from, to, nth, outcome: 'drop' });
  for (const fewer of withoutChunks(fates.filter(({ outcome }) => outcome !== 'drop'))) {
    const kept = new Set(fewer);
    yield fates.map((fate) => (fate.outcome === 'drop' || kept.has(fate) ? fate : lost(fate)));
  }
}

/** Keeps each node down in turn, to the same end. */
export function* oneNodeDown({ ids, faults }: WorldSchedule<unknown>): Generator<WorldFault[]> {
  for (const node of ids.keys())
    yield [{ kind: 'crash', at: 0, node }, ...faults.filter((fault) => fault.node !== node || isOnLink(fault))];
}
