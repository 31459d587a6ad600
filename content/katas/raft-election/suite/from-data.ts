/** Rebuilds a schedule from a counterexample's data: the inverse of as-data.ts. */
import { isLinkFault, isNodeFault } from '../../../../contract/faults.ts';
import type { Hints } from '../../../../grader/kit/scenario.ts';
import {
  atMost,
  cannotReplay,
  type Entry,
  type Range,
  sameData,
  uint32,
} from '../../../../grader/kit/schedule-data.ts';
import type { WorldFault } from '../../../../grader/sim/world/faults.ts';
import type { Fate } from '../../../../grader/sim/world/schedule.ts';
import { asData } from './as-data.ts';
import { cutsOf } from './links.ts';
import type { RaftDisk } from '../world/protocol.ts';
import { timeoutDrawnAnew } from './rules/elections.ts';
import { leaderElected, leaderStays, partitionMajorityElects } from './rules/live.ts';
import { type RaftSchedule, type ScriptedMessage, withWorld } from './schedule.ts';

// These limits leave room above every schedule of the suite, and keep a correct node below the world's limit on events.
const nodesMax = 7;
const clusterMsMax = 20_000;
const oneNodeMsMax = 80_000;
const faultsMax = 1_000;
const messagesMax = 10_000;
const time: Range = [0, oneNodeMsMax];
const delay: Range = [0, 1_000];
/** Terms, ids and log indexes. The books multiply a term by 16, which must stay exact. */
const count: Range = [0, 2 ** 48];
const countOrNone: Range = [-1, count[1]];

/** Null unless the first entry describes a world. */
export function fromData(entries: readonly Entry[], hints: Hints<RaftSchedule>): RaftSchedule | null {
  const [head, ...rest] = entries;
  if (head?.kind !== 'world') return null;
  return unshrunk(entries, hints) ?? withLiveness(withComparison(readSchedule(head, rest), hints), hints);
}

const withComparison = (schedule: RaftSchedule, { invariant, origin }: Hints<RaftSchedule>): RaftSchedule =>
  invariant === timeoutDrawnAnew.id || origin?.comparesTimeouts ? { ...schedule, comparesTimeouts: true } : schedule;

const isLiveness = (invariant: string | undefined): boolean =>
  [leaderElected, leaderStays, partitionMajorityElects].some(({ id }) => id === invariant);

/**
 * The origin, if the counterexample is that very schedule. That happens if it fails differently once it is written out,
 * and its data then lacks the origin's triggers and moves.
 */
function unshrunk(entries: readonly Entry[], { invariant, origin }: Hints<RaftSchedule>): RaftSchedule | undefined {
  if (origin === undefined || !sameData(entries, asData(origin))) return undefined;
  // Shrinking keeps a cluster's end for a crash or a liveness rule, so there the same data usually means no fates left.
  const keepsItsEnd = origin.liveness !== null && (invariant === undefined || isLiveness(invariant));
  return keepsItsEnd ? undefined : origin;
}

function readSchedule(head: Entry, entries: readonly Entry[]): RaftSchedule {
  const ids = head.integers('ids', count, [1, nodesMax]);
  if (new Set(ids).size < ids.length) head.refuse('two nodes have the same id');
  const scripted = head.boolean('scripted');
  const node: Range = [0, ids.length - 1];
  const disks = ids.map((): RaftDisk | null => null);
  const faults: WorldFault[] = [];
  const messages: ScriptedMessage[] = [];
  const fates: Fate[] = [];
  for (const entry of entries) {
    if (entry.kind === 'disk') disks[entry.integer('node', node)] = readDisk(entry);
    else if (entry.kind === 'message' && scripted) messages.push(readMessage(entry, ids));
    else if (entry.kind === 'drop' || entry.kind === 'delay') fates.push(readFate(entry, node));
    else faults.push(readFault(entry, node));
  }
  const delayMs = head.number('delayMs', [1, 20]);
  const drawsOf = head.has('drawsOf') && head.integers('drawsOf', [0, 1_000], [ids.length, ids.length]);
  if (drawsOf && new Set(drawsOf).size < ids.length) head.refuse('two nodes have the same draws');
  return {
    world: {
      ids,
      disks,
      seed: head.integer('seed', uint32),
      commonDraws: head.integer('commonDraws', [0, 2]),
      ...(drawsOf && { drawsOf }),
      network: { delayMinMs: delayMs, delayMaxMs: delayMs, loss: 0, duplication: 0, spike: 0, spikeMs: 0 },
      faults: atMost(faultsMax, 'faults', faults),
      moments: atMost(messagesMax, 'messages', messages).map(({ at }) => at),
      fates,
      calmAt: head.number('calmAt', time),
      endAt: head.number('endAt', [0, scripted ? oneNodeMsMax : clusterMsMax]),
    },
    triggers: [],
    peers: scripted ? { kind: 'replayed', messages } : { kind: 'submission' },
    liveness: null,
  };
}

const readDisk = (entry: Entry): RaftDisk => ({
  term: entry.integer('term', count),
  vote: entry.integer('vote', countOrNone),
  log: entry.integers('log', count, [0, 10_000]),
});

function readMessage(entry: Entry, ids: readonly number[]): ScriptedMessage {
  const from = entry.integer('from', [1, ids.length - 1]);
  const type = entry.oneOf('type', ['RequestVote', 'RequestVoteReply', 'AppendEntries', 'AppendEntriesReply']);
  const sender = entry.integer('sender', countOrNone);
  const named = type.endsWith('Reply') ? -1 : ids[from];
  if (sender !== named) entry.refuse(`sender must be ${named}, but is ${sender}`);
  const message = {
    type,
    term: entry.integer('term', count),
    sender,
    lastLogIndex: entry.integer('lastLogIndex', count),
    lastLogTerm: entry.integer('lastLogTerm', count),
    granted: entry.boolean('granted'),
    entries: entry.integer('entries', [0, 0]),
  };
  return { at: entry.number('at', time), from, to: 0, message };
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

/**
 * Adds the watch over the calm, if the counterexample broke a liveness rule. When that watch begins depends on the
 * network's longest delays, which only the origin has.
 */
function withLiveness(schedule: RaftSchedule, { invariant, origin }: Hints<RaftSchedule>): RaftSchedule {
  if (!isLiveness(invariant)) return schedule;
  const split = invariant === partitionMajorityElects.id;
  const { ids, faults, network, calmAt, endAt } = schedule.world;
  if (schedule.peers.kind !== 'submission') cannotReplay(`${invariant} needs a cluster without scripted peers`);
  if (endAt < calmAt + 6_000 || faults.some(({ at }) => at > calmAt + 1))
    cannotReplay(`${invariant} needs 6,000 ms without faults after calmAt`);

  const unhealed = cutsOf(faults.toSorted((a, b) => a.at - b.at)).filter(({ until }) => until === undefined);
  const reachesMajority = (node: number) => 2 * unhealed.filter(({ from }) => from === node).length < ids.length;
  const connected = [...ids.keys()].filter((node) => !split || reachesMajority(node));
  if (unhealed.some(({ from, to }) => connected.includes(from) && connected.includes(to)))
    cannotReplay(`${invariant} needs nodes that can reach one another, but a link between them is never healed`);

  if (origin === undefined) cannotReplay(`${invariant} needs the seed of the verdict that has this counterexample`);
  const { delayMaxMs, spikeMs } = origin.world.network;
  return {
    ...withWorld(schedule, { network: { ...network, delayMaxMs, spikeMs } }),
    liveness: { connected, rule: split ? 'partition-majority-elects' : 'leader-elected' },
  };
}
