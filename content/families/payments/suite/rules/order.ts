/** The rules that every store's payments keep, and the order in which a verdict lists them. */
import type { Rule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import * as answers from './answers.ts';
import * as bodies from './bodies.ts';
import * as ends from './claims.ts';
import * as expiry from './expiry.ts';
import * as failures from './failures.ts';
import * as keys from './keys.ts';
import * as lastWrites from './last-writes.ts';
import * as money from './money.ts';
import * as processing from './processing.ts';
import * as replays from './replays.ts';
import * as takeovers from './takeovers.ts';

export type PaymentRule = Rule<History>;

/** Worst first, and causes before their consequences. */
const sharedRules: readonly PaymentRule[] = [
  processing.chargedWithAClaim,
  expiry.keysLiveForADay,
  money.moneyMovesOncePerKey,
  money.unknownOutcomeChargedOnce,
  money.crashChargedOnce,
  keys.differentKeysAreDifferentPayments,
  money.chargeIsWhatWasAsked,
  keys.missingKeyRefused,
  failures.callsAsAgreed,
  processing.oneCreateAtATime,
  bodies.otherBodyRefused,
  takeovers.leftClaimKeepsItsBody,
  ends.firstBodyNotLockedOut,
  takeovers.youngClaimLeftAlone,
  bodies.sameBodyIsTheSameRequest,
  bodies.headersDoNotMatter,
  bodies.memberOrderDoesNotMatter,
  money.answerNamesACharge,
  replays.declinedIsFinal,
  processing.noReprocessing,
  replays.replayRepeatsTheAnswer,
  replays.inFlightDuplicate,
  expiry.keysExpire,
  failures.unavailableIs503,
  failures.processorFailureIsTold,
  lastWrites.savedBeforeAnswered,
  failures.transientFailureStoredOrReleased,
  answers.neverRejects,
  answers.everyRequestAnswered,
  keys.firstRequestIsCharged,
  answers.answersWellFormed,
  answers.answersFitWhatHappened,
];

/** A kata's own rules, each under the id of the shared rule that it follows. A shared rule moves there. */
export type OwnRules = Readonly<Record<string, readonly PaymentRule[]>>;

/** The shared rules with a kata's own. Each `sharper` rule takes the place of the shared one with its id. */
export function rulesWith(own: OwnRules, sharper: readonly PaymentRule[] = []): PaymentRule[] {
  const unknown = Object.keys(own).find((id) => !sharedRules.some((rule) => rule.id === id));
  if (unknown) throw new Error(`no shared rule has the id ${unknown}`);
  const moved = Object.values(own).flat();
  return sharedRules.flatMap((rule) => [
    ...(moved.includes(rule) ? [] : [sharper.find(({ id }) => id === rule.id) ?? rule]),
    ...(own[rule.id] ?? []),
  ]);
}

/** The rule, but without the breaches from the time `excusedAt` on, which is Infinity in most executions. */
export const until = (excusedAt: (history: History) => number, rule: PaymentRule): PaymentRule => ({
  ...rule,
  reached: (history) => excusedAt(history) === Infinity && (rule.reached?.(history) ?? true),
  check(history) {
    const found = rule.check(history);
    return found && history.happenings[Math.max(...found.causes)]!.at < excusedAt(history) ? found : null;
  },
});
