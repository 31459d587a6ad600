/** Builds a variant's suite from the rules and schedules that all elections share, and its own. */
import { scenario } from '#grader/kit/scenario/scenario.ts';
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import type { KitWorld } from '#grader/kit/world/world.ts';
import type { Coordination, ElectionTypes } from '../world/coordination.ts';
import { playElection } from '../world/play.ts';
import type { Schedule } from '../world/schedule.ts';
import { storyTraceOf, storyOf } from '../world/story.ts';
import { traceOf } from '../world/trace.ts';
import { shown } from '../world/visible.ts';
import type { Books } from './books/book-entries.ts';
import { booksOf } from './books/books.ts';
import { handlesErrors, onlyItsOwn, sensiblePace } from './rules/conduct.ts';
import * as leading from './rules/leading.ts';
import { noLitter, stops } from './rules/leaving.ts';
import type { ElectionRule } from './rules/rule.ts';
import * as succession from './rules/succession.ts';
import { asData, fromData } from './schedules/data.ts';
import { groupsOf, type ServiceSchedules } from './schedules/list.ts';
import { seededSchedule } from './schedules/seeded.ts';
import { shorterSchedules, smallerSchedules } from './schedules/smaller.ts';

export interface Variant {
  world: KitWorld;
  on: Coordination<ElectionTypes>;
  /** The names of all calls that a seeded trouble may aim at. */
  calls: readonly string[];
  /** Its own rules: those whose breach explains other violations, and the rest. */
  causes: readonly ElectionRule[];
  others: readonly ElectionRule[];
  schedules: ServiceSchedules;
}

export function electionSuite(variant: Variant): KitSuite {
  const { on } = variant;
  /** Worst first, and causes before their consequences. */
  const rules = [
    ...[handlesErrors, ...variant.causes, onlyItsOwn],
    ...[leading.leadsWithAClaim, leading.stepsDownInTime, leading.followsBeforeItLetsGo],
    ...[leading.oneLeader, leading.tokensRise, leading.leadOnce, stops, noLitter, sensiblePace],
    ...[succession.keepsLeading, succession.handsOver, succession.takesOver, succession.aLeaderOnceFaultsStop],
    ...variant.others,
  ];
  const play = (id: string, title: string, schedules: readonly Schedule[], share = 0) =>
    scenario<Schedule, Books>({
      ...{ id, title, directed: schedules, share, rules, asData, fromData },
      seeded: (random) => seededSchedule(random, variant.calls),
      *play(schedule, subject, log) {
        return booksOf(yield* playElection(on, schedule, subject, log));
      },
      smaller: smallerSchedules,
      shorter: shorterSchedules,
      trace: ({ election }) => traceOf(election),
      // The fewer events a counterexample shows, the better the shrinker likes its schedule.
      told: ({ election }, { causes }) => storyOf(election, causes),
      sample: ({ election }) => storyTraceOf(election),
      typical: share > 0 ? [shown] : [],
    });
  return defineSuite({
    ...variant.world,
    scenarios: [
      ...groupsOf(variant.schedules).map(({ id, title, schedules }) => play(id, title, schedules)),
      play('seeded', 'Anything, in any order', [], 1),
    ],
    rules,
  });
}
