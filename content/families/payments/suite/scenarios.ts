/** The scenarios and settings that the suites of all three stores share. */
import { scenario, type Plan, type Scenario } from '#grader/kit/scenario/scenario.ts';
import { fromData } from '../world/from-data.ts';
import type { History } from '../world/history.ts';
import { playSchedule } from '../world/play/play.ts';
import { asData, type Schedule } from '../world/schedule.ts';
import type { Store } from '../world/store.ts';
import { toldOf, traceOf } from '../world/trace/trace.ts';
import type { PaymentRule } from './rules/order.ts';
import * as waiting from './schedules/directed-waits.ts';
import * as directed from './schedules/directed.ts';
import { seededSchedule } from './schedules/seeded.ts';
import { smallerSchedules } from './schedules/smaller.ts';

/** A scenario without schedules is the seeded one. */
export type Listed = readonly [id: string, title: string, schedules: readonly Schedule[]];

export const everyStore: readonly Listed[] = [
  ['alone', 'One payment, and its retry under an odd key', directed.alone],
  ['retries', 'Retries, one after the other', directed.retries],
  ['twice', 'The usual ways to move money twice', directed.twice],
  ['long-waits', 'Every reason to wait, played out in full', waiting.longWaits],
  ['without-a-key', 'Requests without a key', directed.withoutAKey],
  ['other-keys', 'Other keys, same payload', directed.otherKeys],
  ['processor-failures', 'The processor declines, fails, or does not say', directed.processorFailures],
  ['store-failures', 'The store fails at every await', directed.storeFailures],
  ['crashes', 'A handler is killed at every await', directed.crashes],
  ['other-bodies', 'Another body under the same key', directed.otherBodies],
  ['duplicates', 'Duplicates in flight, every interleaving', directed.duplicates],
];
export const keyChangesHands: Listed = [
  'changing-hands',
  'The key changes hands while a request waits or works',
  waiting.changingHands,
];
export const anything: Listed = ['seeded', 'Anything, in any order', []];

export const scenarioOn =
  (store: Store, rules: readonly PaymentRule[], own: Partial<Plan<Schedule, History>> = {}) =>
  ([id, title, schedules]: Listed): Scenario =>
    scenario<Schedule, History>({
      id,
      title,
      directed: schedules,
      share: schedules.length === 0 ? 1 : 0,
      seeded: seededSchedule,
      play: (schedule, subject, log) => playSchedule(store, schedule, subject, log),
      rules,
      smaller: smallerSchedules,
      asData,
      fromData: (entries) => fromData(entries, store),
      trace: traceOf,
      told: (_, finding) => toldOf(finding),
      typical: schedules.filter((schedule) => schedule === directed.lostResponse),
      ...own,
    });

export const settings = { unfinishedAs: 'failed', eventsAfterFailure: 45_000 } as const;
