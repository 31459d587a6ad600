/** Rules for the ledger: how often money moves, for which request, and whether responses report it truthfully. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { described } from '#grader/kit/world/reading.ts';
import type { History } from '../../world/history.ts';
import {
  answerText,
  arrived,
  because,
  differenceText,
  done,
  ended,
  made,
  moneyText,
  Name,
  name,
  quotedKey,
} from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import { bodies } from '../../world/schedule.ts';
import { oldAnswerTo } from './expiry.ts';
import { answerOf, isCharged, isSettled, movesOf, namedId, ofAnyRun, payments, sameBody, settledBy } from './facts.ts';
import { lastCallOf } from './last-call.ts';
import { answered, charging, movedMoney, retried, wasCharged } from './situations.ts';
import { wayPast } from './way-in.ts';

/** Two moves of money for one payment, with their requests. */
interface DoubleMove {
  first: Call;
  second: Call;
  run: Run;
  again: Run;
}

function doubleMoves(history: History): DoubleMove[] {
  if (history.ledger.length < 2) return [];
  return payments(history).flatMap((payment) => {
    const [first, second] = movesOf(payment, history).sort((a, b) => a.effectIn! - b.effectIn!);
    if (!first || !second) return [];
    return [{ first, second, run: history.runs[first.request]!, again: history.runs[second.request]! }];
  });
}

const isUnknown = ({ first }: DoubleMove) => first.outcome?.kind === 'failed';
const isCrash = (double: DoubleMove) =>
  !isUnknown(double) && double.run.end.kind === 'killed' && double.run.endedIn < double.second.effectIn!;

export const firstDouble = (history: History, of: (double: DoubleMove) => boolean): DoubleMove | undefined =>
  doubleMoves(history).find(of);

/** The request that moved the money again: "its handler", "request B", or "request B, with a different card (…),". */
export const mover = ({ run, again }: DoubleMove): string =>
  again === run
    ? 'its handler'
    : sameBody(again, run)
      ? name(again)
      : `${name(again)}, with ${differenceText(again, run)},`;

/** Explains why the processor did not recognise the second call as a repeat of the first. */
export function keyUsed({ first, second }: DoubleMove): string {
  const [before, now] = [first, second].map(({ charge }) => charge?.idempotencyKey ?? null);
  if (now == null) return 'without a downstream idempotencyKey';
  if (now === before) return 'after the processor had forgotten the downstream key';
  return before == null
    ? `with the downstream key ${quotedKey(now)}, which the first call did not have`
    : `with the downstream key ${quotedKey(now)} instead of ${quotedKey(before)}`;
}

export const moneyMovesOncePerKey = defineRule<History>({
  id: 'money-moves-once-per-key',
  title: 'Money moves once per key',
  headline: 'The customer was charged twice',
  explanation:
    'A client that hears nothing can only send its request again. If that moves money again, the customer pays twice for one order.',
  harm: true,
  source: 'the task: “Money moves at most once per key”',
  reached: retried(movedMoney),
  check(history) {
    const double = firstDouble(history, (one) => !isUnknown(one) && !isCrash(one));
    if (!double) return null;
    const { first, second, run } = double;
    const found = finding`${Name(run)} moved money ${done(first)}, and ${mover(double)} moved it again for the same Idempotency-Key ${done(second)}, ${keyUsed(double)}.`;
    // If the first request could not store its answer, the next may be right to try again, but with the same key.
    if (run.storeFailed) return because(found, finding`A store call of ${name(run)} had failed.`);
    // The rules that forbid such a call explain it, as this one's cause.
    const isExplained = second.rival !== null || second.known !== null || (!history.store.readable && isSettled(run));
    return isExplained ? found : because(found, wayPast(run, second, history));
  },
});

export const unknownOutcomeChargedOnce = defineRule<History>({
  id: 'unknown-outcome-charged-once',
  title: 'After a timeout, money does not move again',
  headline: 'Charged twice after a timeout',
  explanation:
    'A charge that timed out may have gone through. Unless the retry carries the same downstream key, the customer pays twice.',
  harm: true,
  onAnyDate: true,
  source: 'the task: “even after a crash or a timeout”',
  reached: retried(({ calls }) => calls.some(({ moved, outcome }) => moved && outcome?.kind === 'failed')),
  check(history) {
    const double = firstDouble(history, isUnknown);
    if (!double) return null;
    const { first, second, run } = double;
    return finding`The charge for ${name(run)} timed out ${done(first)} after it had moved the money, and ${mover(double)} moved it again ${done(second)}, ${keyUsed(double)}.`;
  },
});

export const crashChargedOnce = defineRule<History>({
  id: 'crash-charged-once',
  title: 'After a crash, money does not move again',
  headline: 'Charged twice after a crash',
  explanation:
    'A server can die after it charges and before it stores the answer. Unless the next charge carries the same downstream key, the customer pays twice.',
  harm: true,
  onAnyDate: true,
  source: 'the task: “even after a crash or a timeout”',
  reached: retried((first) => first.end.kind === 'killed' && movedMoney(first)),
  check(history) {
    const double = firstDouble(history, isCrash);
    if (!double) return null;
    const { first, second, run } = double;
    return finding`${Name(run)} moved money ${done(first)} and was killed ${ended(run)}, and ${mover(double)} moved it again for the same Idempotency-Key ${done(second)}, ${keyUsed(double)}.`;
  },
});

export const chargeIsWhatWasAsked = defineRule<History>({
  id: 'charge-is-what-was-asked',
  title: 'The charge matches the request',
  headline: 'The charge did not match the request',
  explanation:
    'The customer agreed to one amount, currency and card. Any other charge takes money without their consent.',
  source: 'the task: “Charge the request’s amount, currency and card”',
  reached: charging,
  check: ofAnyRun((run): Finding | null => {
    const { amount, currency, card_token } = bodies[run.plan.body]!;
    for (const call of run.creates) {
      const { charge } = call;
      if (!charge) continue;
      if (charge.amount !== amount || charge.currency !== currency)
        return finding`${Name(run)} asked for ${moneyText(amount, currency)} ${arrived(run)}, but its handler charged ${moneyText(charge.amount, charge.currency)} ${made(call)}.`;
      if (charge.cardToken !== card_token)
        return finding`${Name(run)} named the card ${described(card_token)} ${arrived(run)}, but its handler charged ${described(charge.cardToken)} ${made(call)}.`;
    }
    return null;
  }),
});

/** Explains a success without a charge to name. Null if the handler had one, and only built its response wrongly. */
function whyNoCharge(run: Run, history: History): Finding | null {
  const charge = run.creates.at(-1);
  if (!charge) return lastCallOf(run, history);
  if (!settledBy(charge, run.endedIn))
    return finding`It responded before its call to create ${made(charge)} had resolved.`;
  return charge.outcome?.kind === 'failed'
    ? finding`Its charge had failed with ${charge.outcome.code} ${done(charge)}.`
    : null;
}

export const answerNamesACharge = defineRule<History>({
  id: 'answer-names-a-charge',
  title: 'A 200 or 201 names the request’s own charge',
  headline: 'A success did not name the request’s own charge',
  explanation:
    'The client takes a success as proof of payment. If the charge is missing or another’s, the shop delivers an order that nobody paid for.',
  source: 'the task: “A 200 or 201 names a charge”',
  reached: answered(wasCharged),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    if (!answer || !isCharged(answer) || !run.plan.key) return null;
    const id = namedId(run);
    if (typeof id !== 'string')
      return because(
        finding`${Name(run)} got ${answerText(run)} ${ended(run)}: its \`body.id\` is ${described(id)}, not the id of a charge.`,
        whyNoCharge(run, history),
      );
    const moves = movesOf(run, history);
    const named = moves.find(({ moved, effectIn }) => moved!.id === id && effectIn! < run.endedIn);
    // The rule for expiry reports this.
    if (!named && oldAnswerTo(run, history)) return null;
    if (!named)
      return because(
        finding`${Name(run)} got ${answer.status} ${ended(run)} with charge ${JSON.stringify(id.slice(0, 40))}, but the ledger has no such charge for its key.`,
        whyNoCharge(run, history),
      );
    const body = bodies[run.plan.body]!;
    const { amount, currency, cardToken } = named.moved!;
    const sameSum = amount === body.amount && currency === body.currency;
    if (sameSum && cardToken === body.card_token) return null;
    const [charged, asked] = sameSum
      ? [`the card ${cardToken.slice(0, 40)}`, `card, ${body.card_token},`]
      : [moneyText(amount, currency), moneyText(body.amount, body.currency)];
    const payer = history.runs[named.request]!;
    const advice = sameBody(payer, run) ? '' : ' The hash must cover the whole body, and be compared on every read.';
    return finding`${Name(payer)} charged ${charged} ${done(named)}. ${payer === run ? 'It' : Name(run)} got ${answer.status} with that charge ${ended(run)}, as if its ${asked} had been charged.${advice}`;
  }),
});
