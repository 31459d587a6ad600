/** The scenarios and settings that the suites of all three stores share. */
import { scenario, type Plan, type ScenarioOf } from '#grader/kit/scenario/scenario.ts';
import { fromData } from '../world/from-data.ts';
import type { History } from '../world/history.ts';
import { playSchedule } from '../world/play/play.ts';
import { asData, type Schedule } from '../world/schedule.ts';
import type { Store } from '../world/store.ts';
import { toldOf, traceOf } from '../world/trace/trace.ts';
import { causeOf } from './causes.ts';
import { finished } from './finishing.ts';
import { repeats } from './repeats.ts';
import { withinTheDay } from './rules/next-day.ts';
import type { PaymentRule } from './rules/order.ts';
import { calendar } from './schedules/directed-calendar.ts';
import { expiry } from './schedules/directed-expiry.ts';
import { laterClaims } from './schedules/directed-later-claims.ts';
import { neighbours } from './schedules/directed-neighbours.ts';
import { recoveries } from './schedules/directed-recoveries.ts';
import { interruptedTakeovers, lateAnswers, stalledClaims } from './schedules/directed-takeovers.ts';
import * as waiting from './schedules/directed-waits.ts';
import { failedWrites, lateWrites } from './schedules/directed-writes.ts';
import * as directed from './schedules/directed.ts';
import { seededOn, type OwnTroubles } from './schedules/seeded.ts';
import { smallerSchedules, withShorterWaits } from './schedules/smaller.ts';

export type Listed = readonly [id: string, title: string, schedules: readonly Schedule[]];

/** These find the commonest mistakes, so they come even before a store's own. */
const opening: readonly Listed[] = [
  ['alone', 'One payment, and its retry under an odd key', directed.alone],
  ['retries', 'Retries, one after the other', directed.retries],
  ['twice', 'The usual ways to move money twice', directed.twice],
];

/** The one list of directed schedules. A schedule belongs here unless it needs something that only one store does. */
export const everyStore: readonly Listed[] = [
  ...opening,
  ['long-waits', 'Every reason to wait, played out in full', waiting.longWaits],
  ['without-a-key', 'Requests without a key', directed.withoutAKey],
  ['other-keys', 'Other keys, same payload', directed.otherKeys],
  ['neighbours', 'One payment’s key names another’s entry', neighbours],
  ['processor-failures', 'The processor declines, fails, or does not say', directed.processorFailures],
  ['expiry', 'A key before and after its 24 hours', expiry],
  ['store-failures', 'The store fails at every await', directed.storeFailures],
  ['late-writes', 'A call is overtaken', lateWrites],
  ['crashes', 'A handler is killed at every await', directed.crashes],
  ['other-bodies', 'Another body under the same key', directed.otherBodies],
  ['duplicates', 'Duplicates in flight, every interleaving', directed.duplicates],
  ['changing-hands', 'The key changes hands while a request waits or works', waiting.changingHands],
  ['unknown-writes', 'A write fails, and its handler tidies up', failedWrites],
  ['later-claims', 'Every ending, for a request that is not the first to claim', laterClaims],
  ['recoveries', 'One fault again and again, and then full service', recoveries],
  ['calendar', 'A retry in the next week, month or year', calendar],
  ['takeovers', 'A takeover stops at every await, and another body follows', interruptedTakeovers],
  ['late-answers', 'A retry hears of a claim after its holder has finished', lateAnswers],
  ['stalled-claims', 'A retry arrives between another request’s claim and its charge', stalledClaims],
];

/** How a store's schedules differ from every store's. */
export interface OwnSchedules {
  directed: readonly Listed[];
  omits?: { because: string; matches(schedule: Schedule): boolean };
  troubles?: OwnTroubles;
}

/** All the scenarios that judge a handler on this store. The seeded one is last. */
export function scenariosOn(store: Store, rules: readonly PaymentRule[], own: OwnSchedules): ScenarioOf<Schedule>[] {
  // All play and judge alike, so a counterexample replays even if its schedule has since moved in the list.
  const plan: Omit<Plan<Schedule, History>, 'id' | 'title' | 'directed' | 'share'> = {
    seeded: (random) => seededOn(store, random, own.troubles),
    play: (schedule, subject, log) => playSchedule(store, schedule, subject, log),
    rules: rules.map(withinTheDay).map(finished),
    causeOf,
    repeats,
    smaller: (schedule, { observed }) => smallerSchedules(schedule, observed),
    shorter: (schedule, { observed }) => withShorterWaits(schedule, observed),
    asData,
    fromData: (entries) => fromData(entries, store),
    trace: traceOf,
    told: (_, finding) => toldOf(finding),
  };
  const fixed = everyStore.toSpliced(opening.length, 0, ...own.directed).map(([id, title, schedules]) =>
    scenario({
      ...plan,
      id,
      title,
      directed: schedules.filter((schedule) => !own.omits?.matches(schedule)),
      share: 0,
      typical: schedules.filter((schedule) => schedule === directed.lostResponse),
    }),
  );
  return [...fixed, scenario({ ...plan, id: 'seeded', title: 'Anything, in any order', directed: [], share: 1 })];
}

export const settings = { unfinishedAs: 'failed', eventsAfterFailure: 45_000 } as const;
