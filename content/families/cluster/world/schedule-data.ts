/** A schedule with the judge's actions as a counterexample stores it, and back. */
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { atMost, cannotReplay, type Entry } from '#grader/kit/world/schedule-data.ts';
import { calmMs, type ClusterAction, type ClusterSchedule } from './recording.ts';
import { type Fields, worldAsData, worldFromData } from './world-data.ts';

const actionsMax = 300;

export function scheduleAsData<D>(
  { world, actions, standIns }: ClusterSchedule<D, ClusterAction & ScheduleEntry>,
  disk: (state: D) => Fields,
): ScheduleEntry[] {
  return worldAsData(world, { head: { standIns: [...standIns] }, disk, entries: actions });
}

interface Reading<D, A> {
  /** The kinds of the kata's actions. */
  kinds: readonly string[];
  /** The usual delay of a message, on which the kata's deadlines rest. */
  delayMs: number;
  readDisk(entry: Entry): D;
  readAction(entry: Entry, read: Pick<ClusterAction, 'at' | 'nodes'>): A;
}

/** Null unless the first entry describes a world. Throws through `cannotReplay`, also if something disturbs the calm. */
export function scheduleFromData<D, A extends ClusterAction>(
  [head, ...rest]: readonly Entry[],
  { kinds, delayMs, readDisk, readAction }: Reading<D, A>,
): ClusterSchedule<D, A> | null {
  if (head?.kind !== 'world') return null;
  const { own = [], others = [] } = Object.groupBy(rest, ({ kind }) => (kinds.includes(kind) ? 'own' : 'others'));
  const world = worldFromData(head, others, { readDisk, lengthMsMax: 2 * calmMs });
  const { ids, faults, calmAt, network } = world;
  if (network.delayMinMs !== delayMs) head.refuse(`delayMs must be ${delayMs}`);
  if (faults.some(({ at }) => at > calmAt)) cannotReplay('a fault strikes after calmAt');
  const actions = atMost(actionsMax, 'actions', own).map((entry) =>
    readAction(entry, { at: entry.number('at', [0, calmAt]), nodes: readNodes(entry, 'nodes', ids.length) }),
  );
  return { world, actions, standIns: readNodes(head, 'standIns', ids.length) };
}

function readNodes(entry: Entry, field: string, size: number): number[] {
  const nodes = entry.integers(field, [0, size - 1], [0, size]);
  return new Set(nodes).size === nodes.length ? nodes : entry.refuse(`${field} lists a node twice`);
}
