/** Reads the cluster, its faults and its messages' fates from a counterexample's data. */
import { isLinkFault, isNodeFault } from '#contract/verdict/faults.ts';
import { atMost, type Entry, type Range, uint32 } from '#grader/kit/world/schedule-data.ts';
import type { WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate, WorldSchedule } from '#grader/sim/world/schedule.ts';
import type { RaftDisk } from './protocol.ts';

// These limits leave room above every schedule of the suite, and keep a correct node below the world's limit on events.
const nodesMax = 7;
const clusterMsMax = 20_000;
const oneNodeMsMax = 80_000;
const faultsMax = 1_000;
export const time: Range = [0, oneNodeMsMax];
const delay: Range = [0, 1_000];
/** Terms, ids and log indexes. The books multiply a term by 16, which must stay exact. */
export const count: Range = [0, 2 ** 48];
export const countOrNone: Range = [-1, count[1]];

/** `entries` are those after the head, without the scripted peers' messages. */
export function readWorld(head: Entry, entries: readonly Entry[]): WorldSchedule<RaftDisk> {
  const ids = head.integers('ids', count, [1, nodesMax]);
  if (new Set(ids).size < ids.length) head.refuse('two nodes have the same id');
  const scripted = head.boolean('scripted');
  const node: Range = [0, ids.length - 1];
  const disks = ids.map((): RaftDisk | null => null);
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
    network: { delayMinMs: delayMs, delayMaxMs: delayMs, loss: 0, duplication: 0, spike: 0, spikeMs: 0 },
    faults: atMost(faultsMax, 'faults', faults),
    moments: [],
    fates,
    calmAt: head.number('calmAt', time),
    endAt: head.number('endAt', [0, scripted ? oneNodeMsMax : clusterMsMax]),
  };
}

const readDisk = (entry: Entry): RaftDisk => ({
  term: entry.integer('term', count),
  vote: entry.integer('vote', countOrNone),
  log: entry.integers('log', count, [0, 10_000]),
});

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
