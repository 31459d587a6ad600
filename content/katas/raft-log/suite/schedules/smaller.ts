import { smallerSchedules } from '#content/families/cluster/suite/shrinking.ts';
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { withoutChunks } from '#grader/check/shrink.ts';
import type { Shown } from '#grader/kit/scenario/scenario.ts';
import type { Persistent } from '../../api.d.ts';
import { diskOf, type LogSchedule } from '../../world/schedule.ts';
import type { Books } from '../rules/books.ts';
import { logReachesEveryone, noFlood, proposalCommits } from '../rules/progress.ts';

/** Besides what any cluster's schedule can lose, tries shorter logs on the first disks, and plainer actions. */
export function* smaller(schedule: LogSchedule, shown: Shown<Books>): Generator<LogSchedule> {
  const { world, actions } = schedule;
  yield* smallerSchedules(shown.observed!, failedAt(shown));
  for (const kept of withoutChunks(range(Math.max(...world.disks.map((disk) => disk?.log.length ?? 0))))) {
    const termsOf = ({ log }: Persistent): number[] => kept.flatMap((nth) => log[nth]?.term ?? []);
    yield withWorld(schedule, { disks: world.disks.map((disk) => disk && diskOf(disk.currentTerm, termsOf(disk))) });
  }
  for (const [index, { kind, at, nodes, ...options }] of actions.entries())
    if (Object.keys(options).length > 0) yield { ...schedule, actions: actions.with(index, { kind, at, nodes }) };
}

function failedAt(shown: Shown<Books>): number | null {
  if (shown.kind === 'crashed') return shown.observed!.crash!.turn.at;
  const needsCalm = [logReachesEveryone, proposalCommits, noFlood].some(({ id }) => id === shown.ruleId);
  return needsCalm ? null : shown.observed.turns[Math.max(...shown.finding.causes)]!.at;
}
