/** A schedule as a counterexample stores it, and back. */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import { cutsOf } from '#content/families/cluster/world/trace.ts';
import { count, time, worldAsData } from '#content/families/cluster/world/world-data.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import type { Hints } from '#grader/kit/scenario/scenario.ts';
import { atMost, cannotReplay, sameData, type Entry, uint32 } from '#grader/kit/world/schedule-data.ts';
import { readWorld } from '../../world/read-world.ts';
import { timeoutDrawnAnew } from '../rules/elections.ts';
import { leaderElected, leaderStays, partitionMajorityElects } from '../rules/live.ts';
import type { RaftSchedule, ScriptedMessage } from './schedule.ts';

/**
 * Omits liveness, `comparesTimeouts` and the network's rates, which `fromData` gets from the rule and the origin. It
 * also omits triggers and scripted moves: a schedule that is written out has none.
 */
export function asData({ world, peers }: RaftSchedule): ScheduleEntry[] {
  const said = peers.kind === 'replayed' ? peers.messages : [];
  return worldAsData(world, {
    head: { scripted: peers.kind !== 'submission' },
    disk: ({ term, vote, log }) => ({ term, vote, log: [...log] }),
    entries: said.map(({ at, from, message }) => ({ kind: 'message', at, from, ...message })),
  });
}

/** This leaves room above every schedule of the suite. */
const messagesMax = 10_000;

/** Null unless the first entry describes a world. */
export function fromData(entries: readonly Entry[], given: Hints<RaftSchedule>): RaftSchedule | null {
  const [head, ...rest] = entries;
  if (head?.kind !== 'world') return null;
  const hints = { ...given, origin: originOf(head, given) };
  return unshrunk(entries, hints) ?? withLiveness(withComparison(readSchedule(head, rest), hints), hints);
}

/** The directed schedules that took the places of seeded ones all have scripted peers. */
function originOf(head: Entry, { origin, displaced }: Hints<RaftSchedule>): RaftSchedule | undefined {
  if (origin === undefined || displaced === undefined || origin.peers.kind === 'submission') return origin;
  return !head.boolean('scripted') || head.integer('seed', uint32) === displaced.world.seed ? displaced : origin;
}

const withComparison = (schedule: RaftSchedule, { ruleId, origin }: Hints<RaftSchedule>): RaftSchedule =>
  ruleId === timeoutDrawnAnew.id || origin?.comparesTimeouts ? { ...schedule, comparesTimeouts: true } : schedule;

const isLiveness = (ruleId: string | undefined): boolean =>
  [leaderElected, leaderStays, partitionMajorityElects].some(({ id }) => id === ruleId);

/**
 * The origin, if the counterexample is that very schedule. That happens if it fails differently once it is written out,
 * and its data then lacks the origin's triggers and moves.
 */
function unshrunk(entries: readonly Entry[], { ruleId, origin }: Hints<RaftSchedule>): RaftSchedule | undefined {
  if (origin === undefined || !sameData(entries, asData(origin))) return undefined;
  // Shrinking keeps a cluster's end for a crash or a liveness rule, so there the same data usually means no fates left.
  const keepsItsEnd = origin.liveness !== null && (ruleId === undefined || isLiveness(ruleId));
  return keepsItsEnd ? undefined : origin;
}

function readSchedule(head: Entry, entries: readonly Entry[]): RaftSchedule {
  const scripted = head.boolean('scripted');
  const { said = [], rest = [] } = Object.groupBy(entries, ({ kind }) =>
    scripted && kind === 'message' ? 'said' : 'rest',
  );
  const world = readWorld(head, rest);
  const messages = said.map((entry) => readMessage(entry, world.ids));
  return {
    world: { ...world, moments: atMost(messagesMax, 'messages', messages).map(({ at }) => at) },
    triggers: [],
    peers: scripted ? { kind: 'replayed', messages } : { kind: 'submission' },
    liveness: null,
  };
}

function readMessage(entry: Entry, ids: readonly number[]): ScriptedMessage {
  const from = entry.integer('from', [1, ids.length - 1]);
  const type = entry.oneOf('type', ['RequestVote', 'RequestVoteReply', 'AppendEntries', 'AppendEntriesReply']);
  // The stored sender is ignored, because the first release kept a peer's old id when it shrank the cluster.
  const sender = type.endsWith('Reply') ? -1 : ids[from]!;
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

/**
 * Adds the watch over the calm, if the counterexample broke a liveness rule. When that watch begins depends on the
 * network's longest delays, which only the origin has.
 */
function withLiveness(schedule: RaftSchedule, { ruleId, origin }: Hints<RaftSchedule>): RaftSchedule {
  if (!isLiveness(ruleId)) return schedule;
  const split = ruleId === partitionMajorityElects.id;
  const { ids, faults, network, calmAt, endAt } = schedule.world;
  if (schedule.peers.kind !== 'submission') cannotReplay(`${ruleId} needs a cluster without scripted peers`);
  if (endAt < calmAt + 6_000 || faults.some(({ at }) => at > calmAt + 1))
    cannotReplay(`${ruleId} needs 6,000 ms without faults after calmAt`);

  const unhealed = cutsOf(faults.toSorted((a, b) => a.at - b.at)).filter(({ until }) => until === undefined);
  const reachesMajority = (node: number) => 2 * unhealed.filter(({ from }) => from === node).length < ids.length;
  const connected = [...ids.keys()].filter((node) => !split || reachesMajority(node));
  if (unhealed.some(({ from, to }) => connected.includes(from) && connected.includes(to)))
    cannotReplay(`${ruleId} needs nodes that can reach one another, but a link between them is never healed`);

  if (origin === undefined) cannotReplay(`${ruleId} needs the seed of the verdict that has this counterexample`);
  const { delayMaxMs, spikeMs } = origin.world.network;
  return {
    ...withWorld(schedule, { network: { ...network, delayMaxMs, spikeMs } }),
    liveness: { connected, rule: split ? 'partition-majority-elects' : 'leader-elected' },
  };
}
