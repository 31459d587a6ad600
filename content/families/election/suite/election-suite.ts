/** Builds a variant's suite from the rules and schedules that all elections share, and its own. */
import { type Plan, scenario } from '#grader/kit/scenario/scenario.ts';
import { defineSuite, type KitSuite } from '#grader/kit/suite.ts';
import type { KitWorld } from '#grader/kit/world/world.ts';
import type { Coordination, ElectionTypes, Words } from '../world/coordination.ts';
import { playElection } from '../world/play.ts';
import type { Schedule } from '../world/schedule.ts';
import { storyTraceOf, storyOf } from '../world/story.ts';
import { traceOf } from '../world/trace.ts';
import { shown } from '../world/visible.ts';
import type { Books } from './books/book-entries.ts';
import { booksOf } from './books/books.ts';
import { firstCause } from './causes.ts';
import { handlesErrors, onlyItsOwn, sensiblePace } from './rules/conduct.ts';
import * as leading from './rules/leading.ts';
import { stops } from './rules/leaving.ts';
import { noLitter } from './rules/litter.ts';
import { followsBeforeItLetsGo, leadsWithAClaim, stepsDownInTime } from './rules/overstaying.ts';
import type { ElectionRule } from './rules/rule.ts';
import * as succession from './rules/succession.ts';
import { asData, fromData } from './schedules/data.ts';
import { groupsOf, type ServiceSchedules } from './schedules/list.ts';
import { misses } from './schedules/misses.ts';
import { seededSchedule } from './schedules/seeded.ts';
import { shorterSchedules, smallerSchedules } from './schedules/smaller.ts';
import { staged, stagesOf } from './stages.ts';
import type { ElectionChecks } from './step-checks.ts';
import type { ElectionSamples } from './step-samples.ts';

export interface Variant {
  world: KitWorld;
  on: Coordination<ElectionTypes>;
  /** The names of all calls that a seeded trouble may aim at. */
  calls: readonly string[];
  rules: OwnRules;
  schedules: ServiceSchedules;
  checks: ElectionChecks;
  samples: ElectionSamples;
}

interface OwnRules {
  /** That a claim ends with its hold. Its finding must have `atFault`. */
  tied: ElectionRule;
  /** They count from the stage in which any node may go. */
  others: readonly ElectionRule[];
}

/** All of a variant's rules, in its words. Worst first, and causes before their consequences. */
const rulesOf = (words: Words, { tied, others }: OwnRules): ElectionRule[] => [
  handlesErrors,
  tied,
  onlyItsOwn(words),
  leadsWithAClaim(words),
  stepsDownInTime(words),
  followsBeforeItLetsGo(words),
  leading.oneLeader,
  leading.tokensRise,
  leading.leadOnce(words),
  stops,
  noLitter(words),
  sensiblePace,
  succession.keepsLeading,
  succession.handsOver(words),
  succession.takesOver(words),
  succession.aLeaderOnceFaultsStop,
  ...others,
];

/** A variant exports both, so that the site gets the rules in its words. */
export function electionSuite(variant: Variant): { suite: KitSuite; rules: ElectionRule[] } {
  const { on } = variant;
  const { tied, others } = variant.rules;
  const rules = rulesOf(on.words, variant.rules).map(staged);
  // All scenarios share this function, so a counterexample replays even if it comes from a step's check.
  const played: Plan<Schedule, Books>['play'] = function* (schedule, subject, log) {
    return booksOf(yield* playElection(on, schedule, subject, log));
  };
  const play = (id: string, title: string, schedules: readonly Schedule[], share = 0) =>
    scenario<Schedule, Books>({
      id,
      title,
      directed: schedules,
      share,
      rules,
      asData,
      fromData,
      causeOf: (books, rule, findings) => firstCause(books, findings.get(rule)!, findings, tied.id),
      seeded: (random) => seededSchedule(random, variant.calls),
      play: played,
      repeats: misses,
      smaller: smallerSchedules,
      shorter: shorterSchedules,
      trace: ({ election }) => traceOf(election),
      // The fewer events a counterexample shows, the better the shrinker likes its schedule.
      told: ({ election }, { causes }) => storyOf(election, causes),
      sample: ({ election }) => storyTraceOf(election),
      typical: share > 0 ? [shown] : [],
    });
  const scenarios = [
    ...groupsOf(variant.schedules).map(({ id, title, schedules }) => play(id, title, schedules)),
    play('seeded', 'Anything, in any order', [], 1),
  ];
  const stages = stagesOf(
    scenarios,
    others.map(({ id }) => id),
    variant.checks,
  ).map((stage) => ({ ...stage, samples: variant.samples[stage.id] }));
  return { suite: defineSuite({ ...variant.world, scenarios, stages, rules }), rules };
}
