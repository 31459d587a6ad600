/** A cluster, its faults and its messages' fates as a counterexample stores them, and back. */
import { isLinkFault, isNodeFault } from '#contract/verdict/faults.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { atMost, type Entry, type Range, uint32 } from '#grader/kit/world/schedule-data.ts';
import type { WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate, WorldSchedule } from '#grader/sim/world/schedule.ts';
import { reliable } from './quiet-world.ts';

// These limits leave room above every suite's schedules.
const nodesMax = 7;
const faultsMax = 1_000;
export const time: Range = [0, 80_000];
const delay: Range = [0, 1_000];
/** Terms, ids and log indexes. A suite may multiply one by 16, which must stay exact. */
export const count: Range = [0, 2 ** 48];

export type Fields = Record<string, ScheduleEntry[string]>;

/** What a kata adds to its world's data. */
interface OwnData<D> {
  head: Fields;
  disk(state: D): Fields;
  entries: readonly ScheduleEntry[];
}

/** Omits the network's rates, so the schedule must list its fates. */
export function worldAsData<D>(world: WorldSchedule<D>, own: OwnData<D>): ScheduleEntry[] {
  const head = {
    kind: 'world',
    ids: [...world.ids],
    seed: world.seed,
    commonDraws: world.commonDraws,
    ...(world.drawsOf && { drawsOf: [...world.drawsOf] }),
    delayMs: world.network.delayMinMs,
    calmAt: world.calmAt,
    endAt: world.endAt,
    ...own.head,
  };
  return [
    head,
    ...world.disks.flatMap((disk, node) => (disk === null ? [] : [{ kind: 'disk', node, ...own.disk(disk) }])),
    ...world.faults.map((fault) => ({ ...fault })),
    ...own.entries,
    ...(world.fates ?? []).map(fateAsData),
  ];
}

function fateAsData({ from, to, nth, outcome, duplicate }: Fate): ScheduleEntry {
  const again: Record<string, number> = duplicate === undefined ? {} : { again: duplicate };
  if (outcome === 'drop') return { kind: 'drop', from, to, nth, ...again };
  return { kind: 'delay', from, to, nth, ms: outcome, ...again };
}

/** `entries` are those after the head, without the kata's own. Throws through `cannotReplay`. */
export function worldFromData<D>(
  head: Entry,
  entries: readonly Entry[],
  { readDisk, lengthMsMax }: { readDisk: (entry: Entry) => D; lengthMsMax: number },
): WorldSchedule<D> {
  const ids = head.integers('ids', count, [1, nodesMax]);
  if (new Set(ids).size < ids.length) head.refuse('two nodes have the same id');
  const node: Range = [0, ids.length - 1];
  const disks = ids.map((): D | null => null);
  const faults: WorldFault[] = [];
  const fates: Fate[] = [];
  for (const entry of entries) {
    if (entry.kind === 'disk') disks[entry.integer('node', node)] = readDisk(entry);
    else if (entry.kind === 'drop' || entry.kind === 'delay') fates.push(readFate(entry, node));
    else faults.push(readFault(entry, node));
  }
  const delayMs = head.number('delayMs', [1, 20]);
  const drawsOf = head.has('drawsOf') && head.integers('drawsOf', [0, 1_000], [ids.length, ids.length]);
  if (drawsOf && new Set(drawsOf).size < ids.length) head.refuse('two nodes have the same draws');
  return {
    ids,
    disks,
    seed: head.integer('seed', uint32),
    commonDraws: head.integer('commonDraws', [0, 2]),
    ...(drawsOf && { drawsOf }),
    network: reliable(delayMs),
    faults: atMost(faultsMax, 'faults', faults),
    moments: [],
    fates,
    calmAt: head.number('calmAt', time),
    endAt: head.number('endAt', [0, lengthMsMax]),
  };
}

const readFate = (entry: Entry, node: Range): Fate => ({
  from: entry.integer('from', node),
  to: entry.integer('to', node),
  nth: entry.integer('nth', uint32),
  outcome: entry.kind === 'drop' ? 'drop' : entry.number('ms', delay),
  ...(entry.has('again') && { duplicate: entry.number('again', delay) }),
});

function readFault(entry: Entry, node: Range): WorldFault {
  const { kind } = entry;
  const struck = () => ({ at: entry.number('at', time), node: entry.integer('node', node) });
  if (isNodeFault(kind)) return { kind, ...struck() };
  return isLinkFault(kind) ? { kind, ...struck(), to: entry.integer('to', node) } : entry.unexpected();
}
