/** Schedules that are no smaller than a failing one, but may fail in fewer events. */
import { moreLosses, oneNodeDown, withWorld } from '#content/families/cluster/suite/smaller.ts';
import { isOnLink, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Fate } from '#grader/sim/world/schedule.ts';
import type { Turn } from '../books/book-entries.ts';
import type { RaftSchedule } from './schedule.ts';

/** How an execution broke the rule that is being shrunk. */
export interface Broken {
  happened: readonly Turn[];
  /** Index of the event that broke it. */
  event: number;
  /** Whether it is a liveness rule. No single event breaks those, so the calm and the end must stay. */
  liveness: boolean;
  /** The fate that each message had. */
  fates: readonly Fate[];
}

/** How many other draws to try: other timeouts may fail sooner. */
const drawsTried = 6;
/** How many of the last elections and restarts to try as a later start. */
const startsTried = 6;

/**
 * Tries a later start, losing messages that the failure does not need, keeping a node down, and other timeouts.
 * `broken` is null after a crash.
 */
export function* shorterSchedules(schedule: RaftSchedule, broken: Broken | null): Generator<RaftSchedule> {
  // A counterexample cannot store rounds or moves, so they must be written out first.
  if (schedule.peers.kind === 'cued' || schedule.peers.kind === 'scripted') return;
  if (broken !== null) yield* laterStarts(schedule, broken);
  if (broken !== null && !broken.liveness && schedule.peers.kind === 'submission')
    yield* fewerMessages(schedule, broken);
  yield* otherDraws(schedule);
}

/** The schedule from each of its last elections and restarts onwards, latest first. */
export function* laterStarts(schedule: RaftSchedule, { happened, liveness }: Broken): Generator<RaftSchedule> {
  const latestAt = liveness ? schedule.world.calmAt : Infinity;
  const starts = happened.filter(
    ({ at, kind, election }) => (election || kind === 'restart') && at > 0 && at <= latestAt,
  );
  for (const { event } of starts.slice(-startsTried).toReversed()) {
    const later = laterStart(schedule, happened, event);
    yield later;
    // The failure may need two nodes to be candidates at the same time again.
    yield* [1, 2, 3].map((seed) => withWorld(later, { seed, commonDraws: 1 }));
  }
}

function* fewerMessages(schedule: RaftSchedule, { fates }: Broken): Generator<RaftSchedule> {
  for (const lossier of moreLosses(fates)) yield withWorld(schedule, { fates: lossier });
  for (const faults of oneNodeDown(schedule.world)) yield withWorld(schedule, { faults });
}

function* otherDraws(schedule: RaftSchedule): Generator<RaftSchedule> {
  const { world, peers } = schedule;
  const own = world.ids.map((_, index) => world.drawsOf?.[index] ?? index);
  const nodes = peers.kind === 'submission' ? world.ids.length : 1;
  for (let node = 0; node < nodes; node++)
    for (let draws = 0; draws < drawsTried + nodes; draws++)
      if (!own.includes(draws)) yield withWorld(schedule, { drawsOf: own.with(node, draws) });
  if (nodes > 1)
    for (const commonDraws of [1, 0])
      for (let seed = 1; seed <= drawsTried; seed++) yield withWorld(schedule, { seed, commonDraws });
}

/**
 * Cuts off everything before event `from`. All nodes start with the terms and logs that they had on disk by then, and
 * are free to vote. Crashed and paused nodes are up, messages in flight are lost, and cut links stay cut.
 */
export function laterStart(schedule: RaftSchedule, happened: readonly Turn[], from: number): RaftSchedule {
  const { world, peers } = schedule;
  const start = (happened[from] as Turn).at;
  const disks = [...world.disks];
  const nodes = world.ids.length;
  const sentBefore = new Array<number>(nodes * nodes).fill(0);
  for (const { node, disk, sent } of happened.slice(0, from)) {
    // A vote that nobody saw would explain nothing.
    disks[node.index] = disk && { ...disk, vote: -1 };
    for (const { from: sender, to } of sent) sentBefore[sender * nodes + to]! += 1;
  }
  const sooner = (at: number) => Math.max(0, at - start);
  const faults = world.faults.flatMap((fault): WorldFault[] => {
    const lasts = isOnLink(fault) || fault.at >= start;
    return lasts ? [{ ...fault, at: sooner(fault.at) }] : [];
  });
  const fates = (world.fates ?? []).flatMap((fate) => {
    const nth = fate.nth - (sentBefore[fate.from * nodes + fate.to] as number);
    return nth < 0 ? [] : [{ ...fate, nth }];
  });
  const messages =
    peers.kind === 'replayed'
      ? peers.messages.filter(({ at }) => at >= start).map((said) => ({ ...said, at: sooner(said.at) }))
      : [];
  return {
    ...schedule,
    world: {
      ...world,
      disks,
      faults,
      fates,
      moments: messages.map(({ at }) => at),
      calmAt: sooner(world.calmAt),
      endAt: sooner(world.endAt),
    },
    peers: peers.kind === 'replayed' ? { kind: 'replayed', messages } : peers,
  };
}
