/** Payments that move money once: what a submission goes through, and the rules it must keep. Hidden from learners. */
import { scenario } from '../../../../grader/kit/scenario.ts';
import { defineSuite } from '../../../../grader/kit/suite.ts';
import * as directed from './directed.ts';
import * as waiting from './directed-waits.ts';
import { claims, failureModesHold, fourFailureModes } from './claims.ts';
import { fromData } from './from-data.ts';
import type { History } from './history.ts';
import * as bodies from './rules/bodies.ts';
import * as ends from './rules/claims.ts';
import * as failures from './rules/failures.ts';
import * as keys from './rules/keys.ts';
import * as money from './rules/money.ts';
import * as processing from './rules/processing.ts';
import * as replays from './rules/replays.ts';
import { asData, type Schedule } from './schedule.ts';
import { seededSchedule } from './seeded.ts';
import { smallerSchedules } from './smaller.ts';
import { failureModesAreStarted, firstClaim, handlerIsStarted, tableIsStarted } from './stages.ts';
import { handlerUnder30Lines, schemaIsAValidTable } from './static/rules.ts';
import { toldOf, traceOf } from './trace.ts';
import { visible } from './visible.ts';
import { playSchedule } from './world.ts';

/** Worst first, and causes before their consequences. */
const rules = [
  processing.chargedWithAClaim,
  keys.keysLiveForADay,
  money.moneyMovesOncePerKey,
  money.unknownOutcomeChargedOnce,
  money.crashChargedOnce,
  money.differentKeysAreDifferentPayments,
  money.chargeIsWhatWasAsked,
  keys.missingKeyRefused,
  failures.callsAsAgreed,
  ends.noClaimLeftBehind,
  processing.oneCreateAtATime,
  processing.completedIsTerminal,
  bodies.otherBodyRefused,
  bodies.leftClaimKeepsItsBody,
  ends.firstBodyNotLockedOut,
  keys.youngClaimLeftAlone,
  bodies.sameBodyIsTheSameRequest,
  bodies.headersDoNotMatter,
  bodies.memberOrderDoesNotMatter,
  money.answerNamesACharge,
  replays.declinedIsFinal,
  processing.noReprocessing,
  replays.replayRepeatsTheAnswer,
  replays.inFlightDuplicate,
  keys.keysExpire,
  failures.unavailableIs503,
  failures.processorFailureIsTold,
  processing.savedBeforeAnswered,
  failures.transientFailureStoredOrReleased,
  failures.neverRejects,
  failures.everyRequestAnswered,
  keys.firstRequestIsCharged,
  failures.answersWellFormed,
  failures.answersFitWhatHappened,
];

const play = (
  id: string,
  title: string,
  schedules: readonly Schedule[],
  { share = 0, invariants = [...rules, failures.staleClaimRecovered] } = {},
) =>
  scenario<Schedule, History>({
    id,
    title,
    directed: schedules,
    share,
    seeded: seededSchedule,
    play: playSchedule,
    invariants,
    smaller: smallerSchedules,
    asData,
    fromData,
    trace: traceOf,
    told: (_, finding) => toldOf(finding),
    typical: schedules.filter((schedule) => schedule === directed.lostResponse),
  });

const directedScenarios = [
  play('alone', 'One payment, and its retry under an odd key', directed.alone),
  play('retries', 'Retries, one after the other', directed.retries),
  play('twice', 'The usual ways to move money twice', directed.twice),
  play('long-waits', 'Every reason to wait, played out in full', waiting.longWaits),
  play('without-a-key', 'Requests without a key', directed.withoutAKey),
  play('other-keys', 'Other keys, same payload', directed.otherKeys),
  play('processor-failures', 'The processor declines, fails, or does not say', directed.processorFailures),
  play('store-failures', 'The store fails at every await', directed.storeFailures),
  play('crashes', 'A handler is killed at every await', directed.crashes),
  play('other-bodies', 'Another body under the same key', directed.otherBodies),
  play('duplicates', 'Duplicates in flight, every interleaving', directed.duplicates),
  play('expiry', 'A key before and after its 24 hours', directed.expiry),
  play('last-second', 'A retry just before the key expires', directed.lastSecond, {
    invariants: [processing.chargedWithAClaim, processing.completedIsTerminal],
  }),
  play('changing-hands', 'The key changes hands while a request waits or works', waiting.changingHands),
];
const seeded = play('seeded', 'Anything, in any order', [], { share: 1 });

export default defineSuite({
  exports: { handlePayment: 'function', schema: 'string', failureModes: 'array' },

  instead: { 'to wait': 'environment.sleep', 'the time': 'environment.now()', chance: 'environment.hash' },

  scenarios: [...directedScenarios, claims, seeded],

  stages: [
    {
      id: 'handler',
      title: '`handlePayment`',
      scenarios: [...directedScenarios, seeded],
      staticRules: [handlerUnder30Lines.id],
      started: handlerIsStarted,
    },
    { id: 'table', title: '`schema`', staticRules: [schemaIsAValidTable.id], started: tableIsStarted },
    {
      id: 'failure-modes',
      title: '`failureModes`',
      scenarios: [claims],
      needs: ['handler'],
      started: failureModesAreStarted,
    },
  ],
  unfinishedAs: 'failed',

  evidence: firstClaim,

  eventsPerSchedule: 150,

  invariants: [...rules, failureModesHold, fourFailureModes, { id: failures.staleClaimRecovered.id, bonus: true }],

  visible: (subject, _seed, started) => (started('handler') ? visible(subject) : null),
});
