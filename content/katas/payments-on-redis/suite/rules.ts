/** What a handler still owes once a failover has undone writes, and what it no longer does. */
import {
  answersFitWhatHappened,
  answersWellFormed,
  everyRequestAnswered,
  neverRejects,
} from '#content/families/payments/suite/rules/answers.ts';
import { firstBodyNotLockedOut } from '#content/families/payments/suite/rules/claims.ts';
import { keysExpire } from '#content/families/payments/suite/rules/expiry.ts';
import { answerOf, ofAnyRun, sameBody, untroubled } from '#content/families/payments/suite/rules/facts.ts';
import { callsAsAgreed } from '#content/families/payments/suite/rules/failures.ts';
import { differentKeysAreDifferentPayments } from '#content/families/payments/suite/rules/keys.ts';
import {
  answerNamesACharge,
  chargeIsWhatWasAsked,
  firstDouble,
  keyUsed,
  mover,
} from '#content/families/payments/suite/rules/money.ts';
import { type PaymentRule, until } from '#content/families/payments/suite/rules/order.ts';
import { movedMoney, retried, wasCharged } from '#content/families/payments/suite/rules/situations.ts';
import type { History } from '#content/families/payments/world/history.ts';
import { answerText, because, done, ended, Name, name, when } from '#content/families/payments/world/phrases.ts';
import { isFinal, sameResponse } from '#content/families/payments/world/responses.ts';
import { counted } from '#contract/text/counted.ts';
import { finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';

export const failoverChargedOnce = defineRule<History>({
  id: 'failover-charged-once',
  title: 'After a failover, money does not move again',
  headline: 'Charged twice after a failover',
  explanation:
    'Redis acknowledges a write before its replica has it. Once the claim is lost, only the same downstream key keeps the customer from paying twice.',
  harm: true,
  source: 'the task: “The money still moves only once”',
  reached: (history) => history.loss !== null && retried(movedMoney)(history),
  check(history) {
    const double = history.loss && firstDouble(history, () => true);
    if (!double || double.second.effectIn! < history.loss!.event) return null;
    const { first, second, run } = double;
    return finding`${Name(run)} moved money ${done(first)}, and ${mover(double)} moved it again ${done(second)}, ${keyUsed(double)}.`;
  },
});

export const answerSurvivesFailover = defineRule<History>({
  id: 'answer-survives-failover',
  title: 'After a failover, final answers still agree',
  headline: 'Answers disagreed after a failover',
  explanation:
    'Two handlers may now both think that they hold the claim. The client must not hear two different things about one payment.',
  source: 'the task: “Final answers still agree”',
  reached: (history) => history.loss !== null && retried(wasCharged)(history),
  check: (history) => history.loss && (disagreement(history) ?? successReplaced(history)),
});

const disagreement = ofAnyRun((run, history) => {
  const answer = answerOf(run);
  if (!answer || !isFinal(answer) || run.endedIn < history.loss!.event) return null;
  const first = run.mates.find((mate) => {
    const told = answerOf(mate);
    return told && isFinal(told) && mate.endedIn < run.endedIn && sameBody(mate, run) && !sameResponse(told, answer);
  });
  if (!first) return null;
  // Answers that name two charges differ because the money moved twice.
  const advice = movedMoney(first) && movedMoney(run) ? '' : ' Build the answer only from the request and its charge.';
  return finding`${Name(first)} got ${answerText(first)} ${ended(first)}, but ${name(run)}, for the same payment, got ${answerText(run)} ${ended(run)}.${advice}`;
});

/** A retry gets a failure, because a request whose claim was undone wrote over another's success. */
const successReplaced = ofAnyRun((run, { calls, runs, loss }) => {
  const answer = answerOf(run);
  if (!answer || isFinal(answer) || answer.status === 409 || !untroubled(run) || run.creates.length > 0) return null;
  for (const write of calls) {
    const { wrote, before, after: left, request, effectIn } = write;
    if (!wrote || !before || !left || effectIn! < loss!.event || !run.calls.some(({ seen }) => seen === left)) continue;
    const stored = calls.find((call) => call.wrote && call.after === before)!;
    const loser = runs[request]!;
    const winner = runs[stored.request]!;
    if (loser === winner || !stored.settlesClaim || !wasCharged(winner) || !sameBody(winner, run)) continue;
    return finding`${Name(winner)} stored its success ${done(stored)}, but ${name(loser)} overwrote it ${done(write)}, so ${name(run)} got ${answer.status} ${when(run.endedIn, run.endedAt, write)}. Write only if the key still holds your own claim.`;
  }
  return null;
});

/** No handler can keep the other rules once its store forgets what it has acknowledged. */
const stillOwed: ReadonlySet<string> = new Set(
  [
    failoverChargedOnce,
    answerSurvivesFailover,
    differentKeysAreDifferentPayments,
    chargeIsWhatWasAsked,
    answerNamesACharge,
    firstBodyNotLockedOut,
    keysExpire,
    callsAsAgreed,
    neverRejects,
    everyRequestAnswered,
    answersWellFormed,
    answersFitWhatHappened,
  ].map(({ id }) => id),
);

/** Drops a shared rule after a failover, or names the failover in its finding. */
export function givenFailovers(rule: PaymentRule): PaymentRule {
  if (!stillOwed.has(rule.id)) return until(({ loss }) => (loss ? 0 : Infinity), rule);
  return {
    ...rule,
    check(history) {
      const found = rule.check(history);
      const { loss } = history;
      if (!found || !loss || loss.event > Math.max(...found.causes)) return found;
      return because(
        finding`A failover undid ${counted(loss.undone.length, 'write')} ${when(loss.event, loss.at)}.`,
        found,
      );
    },
  };
}
