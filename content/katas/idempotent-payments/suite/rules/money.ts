/** Rules for the ledger: how often money moves, for which request, and whether responses report it truthfully. */
import { finding, type Finding } from '../../../../../grader/check/finding.ts';
import { invariant } from '../../../../../grader/kit/invariant.ts';
import { described } from '../../../../../grader/kit/reading.ts';
import { answerOf, creates, isBefore, isCharged, movesOf, ofAnyRun, payments, sameBody } from '../facts.ts';
import type { Call, History, Run } from '../history.ts';
import { bodies } from '../schedule.ts';
import { answered, charging, movedMoney, retried, wasCharged } from '../situations.ts';
import { answerText, arrived, done, ended, keyText, made, moneyText, Name, name } from '../words.ts';

/** Two moves of money for one payment, with their requests. */
interface DoubleMove {
  first: Call;
  second: Call;
  run: Run;
  again: Run;
}

function doubleMoves(history: History): DoubleMove[] {
  return payments(history).flatMap((payment) => {
    const [first, second] = movesOf(payment, history);
    if (!first || !second) return [];
    const double = { first, second, run: history.runs[first.request]!, again: history.runs[second.request]! };
    // Another rule covers a different body under a key whose record still exists.
    return sameBody(double.run, double.again) ||
      (isUnknown(double) && isBefore(double.run, double.again) && double.again.found === null)
      ? [double]
      : [];
  });
}

const isUnknown = ({ first }: DoubleMove) => first.outcome?.kind === 'failed';
const isCrash = (double: DoubleMove) => !isUnknown(double) && double.run.end.kind === 'killed';

const firstDouble = (history: History, of: (double: DoubleMove) => boolean): DoubleMove | undefined =>
  doubleMoves(history).find(of);

/** Explains why the processor did not recognise the second call as a repeat of the first. */
function keyUsed({ first, second }: DoubleMove): string {
  const [before, now] = [first, second].map(({ charge }) => charge?.idempotencyKey ?? null);
  if (now == null) return 'without a downstream idempotencyKey';
  const quoted = (key: string) => JSON.stringify(key.length > 80 ? `${key.slice(0, 40)}…${key.slice(-40)}` : key);
  return before == null
    ? `with the downstream key ${quoted(now)}, which the first call did not have`
    : `with the downstream key ${quoted(now)} instead of ${quoted(before)}`;
}

export const moneyMovesOncePerKey = invariant<History>({
  id: 'money-moves-once-per-key',
  title: 'Money moves once per key',
  explanation: 'This holds however often the request arrives within the key’s 24 hours.',
  source: 'the contract: “as long as no money moves twice for one key”',
  reached: retried(movedMoney),
  check(history) {
    const double = firstDouble(history, (one) => !isUnknown(one) && !isCrash(one));
    if (!double) return null;
    const { first, second, run, again } = double;
    return finding`${Name(run)} moved money ${done(first)}, and ${again === run ? 'it' : name(again)} moved it again for the same Idempotency-Key ${done(second)}, ${keyUsed(double)}.`;
  },
});

export const unknownOutcomeChargedOnce = invariant<History>({
  id: 'unknown-outcome-charged-once',
  title: 'After a timeout, money does not move again',
  explanation: 'The first call may have moved it. A retry is safe only with the same downstream key.',
  source: 'the contract: “CHARGE_TIMEOUT (unknown: the money has moved already or never will)”',
  reached: retried(({ calls }) => calls.some(({ moved, outcome }) => moved && outcome?.kind === 'failed')),
  check(history) {
    const double = firstDouble(history, isUnknown);
    if (!double) return null;
    const { first, second, run, again } = double;
    return finding`The charge for ${name(run)} timed out ${done(first)} after it had moved the money, and ${again === run ? 'it' : name(again)} moved it again ${done(second)}, ${keyUsed(double)}.`;
  },
});

export const crashChargedOnce = invariant<History>({
  id: 'crash-charged-once',
  title: 'After a crash, money does not move again',
  explanation:
    'A handler may die after charging but before saving its response. The next handler must not create a second charge.',
  source: 'the contract: “kills handlers at any await: a killed one never resumes”',
  reached: retried((first) => first.end.kind === 'killed' && movedMoney(first)),
  check(history) {
    const double = firstDouble(history, isCrash);
    if (!double) return null;
    const { first, second, run, again } = double;
    return finding`${Name(run)} moved money ${done(first)} and was killed ${ended(run)}, and ${name(again)} moved it again for the same Idempotency-Key ${done(second)}, ${keyUsed(double)}.`;
  },
});

/** The charge id that a 2xx response names, or null if it names none. */
const namedId = (run: Run): unknown => {
  const answer = answerOf(run);
  const body = answer ? (JSON.parse(answer.body) as unknown) : null;
  return typeof body === 'object' && body !== null ? (body as { id?: unknown }).id : undefined;
};

export const differentKeysAreDifferentPayments = invariant<History>({
  id: 'different-keys-are-different-payments',
  title: 'Different keys are different payments',
  explanation:
    'This holds even if the bodies are the same: two orders may cost the same and be paid with the same card.',
  source: 'IETF draft Idempotency-Key, section 2: the key identifies the request',
  reached: answered(
    (run, { runs }) => wasCharged(run) && runs.some((other) => other.plan.key !== run.plan.key && movedMoney(other)),
  ),
  check: ofAnyRun((run, { runs, calls }) => {
    const answer = answerOf(run);
    if (!answer || !isCharged(answer) || !run.plan.key) return null;
    const move = calls.find(({ moved }) => moved && moved.id === namedId(run));
    const owner = move && runs[move.request]!;
    if (!owner || owner.plan.key === run.plan.key) return null;
    return finding`${Name(owner)} arrived with the key ${keyText(owner)} ${arrived(owner)}, and ${name(run)} followed with a different key, ${keyText(run)}. It got the first request’s charge, ${String(namedId(run))}, ${ended(run)}. Different keys are different payments.`;
  }),
});

export const chargeIsWhatWasAsked = invariant<History>({
  id: 'charge-is-what-was-asked',
  title: 'The charge matches the request',
  explanation: 'Amount, currency and card come from the body, unchanged.',
  source: 'the contract: ChargeApi.create',
  reached: charging,
  check: ofAnyRun((run): Finding | null => {
    const { amount, currency, card_token } = bodies[run.plan.body]!;
    for (const call of creates(run)) {
      const { charge } = call;
      if (!charge) continue;
      if (charge.amount !== amount || charge.currency !== currency)
        return finding`${Name(run)} asked for ${moneyText(amount, currency)} ${arrived(run)}, but its handler charged ${moneyText(charge.amount, charge.currency)} ${made(call)}.`;
      if (charge.cardToken !== card_token)
        return finding`${Name(run)} named one card ${arrived(run)}, but its handler charged another ${made(call)}.`;
    }
    return null;
  }),
});

export const answerNamesACharge = invariant<History>({
  id: 'answer-names-a-charge',
  title: 'A 200 or 201 names a charge in the ledger',
  explanation: 'The client takes that response as proof of payment.',
  source: 'the contract: “200 or 201 with the charge’s id as `body.id`”',
  reached: answered(wasCharged),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    if (!answer || !isCharged(answer) || !run.plan.key) return null;
    const id = namedId(run);
    if (typeof id !== 'string')
      return finding`${Name(run)} got ${answerText(run)} ${ended(run)}: its \`body.id\` is ${described(id)}, not the id of a charge.`;
    const moves = movesOf(run, history);
    const named = moves.find(({ moved, effectIn }) => moved!.id === id && effectIn! < run.endedIn);
    const expired = history.runs.some((other) => other.plan.key === run.plan.key && other.epoch < run.epoch);
    if (!named && expired) return null;
    if (!named)
      return finding`${Name(run)} got ${answer.status} ${ended(run)} with charge ${JSON.stringify(id.slice(0, 40))}, but the ledger has no such charge for its key.`;
    const body = bodies[run.plan.body]!;
    if (named.moved!.amount === body.amount && named.moved!.currency === body.currency) return null;
    return finding`${Name(run)} got ${answer.status} ${ended(run)} as if its ${moneyText(body.amount, body.currency)} had been charged, but the actual charge was ${moneyText(named.moved!.amount, named.moved!.currency)}.`;
  }),
});
