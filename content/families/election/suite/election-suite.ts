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
import * as directed from './schedules/directed.ts';
import { seededSchedule } from './schedules/seeded.ts';
import { shorterSchedules, smallerSchedules } from './schedules/smaller.ts';

export interface Variant {
  world: KitWorld;
  on: Coordination<ElectionTypes>;
  /** The name of the call that keeps a hold alive, and of all calls that a seeded trouble may aim at. */
  renewal: string;
  calls: readonly string[];
  /** Its own rules: those whose breach explains other violations, and the rest. */
  causes: readonly ElectionRule[];
  others: readonly ElectionRule[];
  /** For the faults that only this service has. */
  directed: readonly Schedule[];
}

export function electionSuite(variant: Variant): KitSuite {
  const { on, renewal } = variant;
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
      play('calm', 'Nothing goes wrong', directed.calm),
      play('departures', 'A node stops, crashes or restarts', directed.departures),
      play('late-answers', 'Each answer comes late', directed.lateAnswers(renewal)),
      play('races', 'The node ahead goes at each await', directed.races),
      play('pauses', 'A node is paused', directed.pauses),
      play('cuts', 'A node is cut off', directed.cuts),
      play('lost-calls', 'Each call or its answer is lost', directed.lostCalls(renewal)),
      play('blows', 'A node is struck at each await', directed.blowsAtEveryAwait),
      play('again', 'One fault follows another', directed.oneAfterAnother(renewal)),
      play('own', `What only ${on.words.service} does`, variant.directed),
      play('seeded', 'Anything, in any order', [], 1),
    ],
    rules,
  });
}
