/** How a schedule of this kata shrinks. Every candidate is fair, because the caller skips what Raft would not allow. */
import {
  fatesWithout,
  fewerFates,
  fewerFaults,
  moreLosses,
  nodesWithout,
  unusualFates,
  worldWithout,
} from '#content/families/cluster/suite/smaller.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { withoutChunks } from '#grader/check/shrink.ts';
import type { Shown } from '#grader/kit/scenario/scenario.ts';
import { type Action, diskOf, type LogSchedule } from '../../world/schedule.ts';
import type { Turn } from '../../world/turn.ts';
import type { Books } from '../books.ts';
import { logReachesEveryone, noFlood, proposalCommits } from '../rules/progress.ts';

const withWorld = (schedule: LogSchedule, changes: Partial<LogSchedule['world']>): LogSchedule => ({
  ...schedule,
  world: { ...schedule.world, ...changes },
});

export function* smaller(schedule: LogSchedule, shown: Shown<Books>): Generator<LogSchedule> {
  const books = shown.observed;
  if (!books) return;
  const { world, actions, standIns } = schedule;
  const exact = writtenOut(books, shown);
  const isLoose = world.fates === null || exact.world.endAt < world.endAt || callsIn(exact) < callsIn(schedule);
  if (isLoose) yield exact;
  if (world.fates === null) return;
  if (standIns.length > 0) yield { ...schedule, standIns: [] };
  for (const fewer of withoutChunks(actions)) yield withActions(books, fewer);
  for (const gone of world.ids.length > 1 ? range(world.ids.length).toReversed() : [])
    yield {
      world: worldWithout(world, gone),
      actions: actions.map((action) => ({ ...action, nodes: nodesWithout(action.nodes, gone) })),
      standIns: nodesWithout(standIns, gone),
    };
  for (const faults of fewerFaults(world)) yield withWorld(schedule, { faults });
  for (const fates of fewerFates(world)) yield withWorld(schedule, { fates });
  yield* plainer(schedule);
}

/** Loses the messages that the failure does not need. */
export function* shorter(schedule: LogSchedule, { observed }: Shown<Books>): Generator<LogSchedule> {
  if (!observed || schedule.world.fates === null) return;
  const { turns } = observed;
  const sent = turns.filter(({ at }) => at < schedule.world.calmAt).flatMap((turn) => turn.sent).length;
  for (const lossy of moreLosses(observed.fates.slice(0, sent))) {
    const isLost = ({ received }: Turn): boolean => received !== null && lossy[received.id]?.outcome === 'drop';
    yield withWorld(schedule, {
      fates: unusualFates({ ...schedule.world, fates: fatesWithout(turns, lossy, isLost) }),
    });
  }
}

const callsIn = ({ actions }: LogSchedule): number => actions.flatMap(({ nodes }) => nodes).length;

/** Lists what took place instead of chance. It ends at the failure, unless that needs the whole calm. */
function writtenOut({ schedule, taken, turns, fates, crash }: Books, shown: Shown<Books>): LogSchedule {
  const listed = withWorld(schedule, { fates: unusualFates({ ...schedule.world, fates }) });
  const { calmAt, faults } = schedule.world;
  if (shown.kind === 'broken' && [logReachesEveryone, proposalCommits, noFlood].some(({ id }) => id === shown.ruleId))
    return { ...listed, actions: taken.filter(({ at }) => at < calmAt) };
  const end = shown.kind === 'broken' ? turns[Math.max(...shown.finding.causes)]! : crash!.turn;
  const isPast = ({ at }: { at: number }): boolean => at <= end.at;
  return withWorld(
    { ...listed, actions: taken.filter(isPast) },
    { faults: faults.filter(isPast), calmAt: end.at, endAt: end.at },
  );
}

/** The other messages keep their fates. */
function withActions({ schedule, turns, fates }: Books, actions: readonly Action[]): LogSchedule {
  const isGone = ({ call, at, node }: Turn): boolean =>
    call !== null && !actions.some((one) => one.at === at && one.nodes.includes(node));
  return withWorld(
    { ...schedule, actions },
    { fates: unusualFates({ ...schedule.world, fates: fatesWithout(turns, fates, isGone) }) },
  );
}

/** Tries fresh disks, shorter logs, distinct commands and ids from 0. */
function* plainer(schedule: LogSchedule): Generator<LogSchedule> {
  const { disks, ids } = schedule.world;
  if (disks.some((disk) => disk !== null)) yield withWorld(schedule, { disks: disks.map(() => null) });
  for (const kept of withoutChunks(range(Math.max(...disks.map((disk) => disk?.log.length ?? 0))))) {
    const shortened = disks.map(
      (disk) =>
        disk &&
        diskOf(
          disk.currentTerm,
          kept.flatMap((nth) => disk.log[nth]?.term ?? []),
        ),
    );
    yield withWorld(schedule, { disks: shortened });
  }
  for (const [index, { kind, at, nodes, ...options }] of schedule.actions.entries())
    if (Object.keys(options).length > 0)
      yield { ...schedule, actions: schedule.actions.with(index, { kind, at, nodes }) };
  if (ids.some((id, index) => id !== index)) yield withWorld(schedule, { ids: range(ids.length) });
}
