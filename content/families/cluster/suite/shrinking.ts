/**
 * Shrinks a schedule in which the judge calls the nodes. Every candidate is fair, provided that the kata checks each
 * call's condition at the moment of the call.
 */
import { withoutChunks } from '#grader/check/shrink.ts';
import type { Fate, NodeStep, WorldSchedule } from '#grader/sim/world/schedule.ts';
import { range } from '../world/quiet-world.ts';
import type { ClusterAction, ClusterSchedule, Recording } from '../world/recording.ts';
import { fewerFates, fewerFaults, moreLosses, nodesWithout, unusualFates, withWorld, worldWithout } from './smaller.ts';

interface Failed<D, A extends ClusterAction> extends Recording<unknown, D, unknown> {
  schedule: ClusterSchedule<D, A>;
  /** The actions that took place, in the calm too, each with exactly the nodes that it called. */
  taken: readonly A[];
}

/** `failedAt` is the time of the failure, or null if that needs the whole calm. */
export function* smallerSchedules<D, A extends ClusterAction>(
  failed: Failed<D, A>,
  failedAt: number | null,
): Generator<ClusterSchedule<D, A>> {
  const { schedule, turns } = failed;
  const { world, actions, standIns } = schedule;
  const exact = writtenOut(failed, failedAt);
  // A replay needs the fates listed, even if the execution ends differently once it is cut short.
  if (world.fates === null) return yield* [exact, { ...schedule, world: listing(world, failed.fates) }];
  if (exact.world.endAt < world.endAt || callsIn(exact.actions) < callsIn(actions)) yield exact;
  if (standIns.length > 0 && !schedule.needsStandIns) yield { ...schedule, standIns: [] };
  for (const fewer of withoutChunks(actions)) {
    const uncalled = turns.filter(
      ({ call, at, node }) => call && !fewer.some((one) => one.at === at && one.nodes.includes(node)),
    );
    yield { ...schedule, world: withoutSteps(failed, new Set(uncalled)), actions: fewer };
  }
  for (const gone of world.ids.length > 1 ? range(world.ids.length).toReversed() : [])
    yield {
      ...schedule,
      world: worldWithout(world, gone),
      actions: actions.map((action) => ({ ...action, nodes: nodesWithout(action.nodes, gone) })),
      standIns: nodesWithout(standIns, gone),
    };
  for (const faults of fewerFaults(world)) yield withWorld(schedule, { faults });
  for (const fates of fewerFates(world)) yield withWorld(schedule, { fates });
  if (world.disks.some((disk) => disk !== null)) yield withWorld(schedule, { disks: world.disks.map(() => null) });
  if (world.ids.some((id, index) => id !== index)) yield withWorld(schedule, { ids: range(world.ids.length) });
}

/** Loses the messages that the failure does not need. */
export function* shorterSchedules<D, A extends ClusterAction>(failed: Failed<D, A>): Generator<ClusterSchedule<D, A>> {
  const { schedule, turns } = failed;
  if (schedule.world.fates === null) return;
  const beforeCalm = turns.filter(({ at }) => at < schedule.world.calmAt).flatMap(({ sent }) => sent).length;
  for (const fates of moreLosses(failed.fates.slice(0, beforeCalm))) {
    const unreached = turns.filter(({ received }) => received && fates[received.id]?.outcome === 'drop');
    yield { ...schedule, world: withoutSteps({ ...failed, fates }, new Set(unreached)) };
  }
}

const callsIn = (actions: readonly ClusterAction[]): number => actions.flatMap(({ nodes }) => nodes).length;

/** Lists what took place instead of leaving it to chance, up to the failure. */
function writtenOut<D, A extends ClusterAction>(
  { schedule, taken, fates }: Failed<D, A>,
  failedAt: number | null,
): ClusterSchedule<D, A> {
  const world = listing(schedule.world, fates);
  if (failedAt === null) return { ...schedule, world, actions: taken.filter(({ at }) => at < world.calmAt) };
  const isPast = ({ at }: { at: number }): boolean => at <= failedAt;
  const ended = { ...world, faults: world.faults.filter(isPast), calmAt: failedAt, endAt: failedAt };
  return { ...schedule, world: ended, actions: taken.filter(isPast) };
}

/**
 * The world for an execution without these steps, and without all that their messages set off. A fate names its message
 * by a number on its link, so the later fates would otherwise strike other messages.
 */
function withoutSteps<D>(
  { schedule, turns, fates }: Failed<D, ClusterAction>,
  gone: ReadonlySet<NodeStep<unknown, D>>,
): WorldSchedule<D> {
  const unsent = new Set<number | undefined>();
  for (const turn of turns)
    if (gone.has(turn) || unsent.has(turn.received?.id)) for (const { id } of turn.sent) unsent.add(id);
  const sent = fates.filter((_, id) => !unsent.has(id));
  const links = Map.groupBy(sent, ({ from, to }) => `${from} ${to}`);
  const renumbered = [...links.values()].flatMap((link) => link.map((fate, nth) => ({ ...fate, nth })));
  return listing(schedule.world, renumbered);
}

function listing<D>(world: WorldSchedule<D>, fates: readonly Fate[]): WorldSchedule<D> {
  return { ...world, fates: unusualFates({ network: world.network, fates }) };
}
