/** Rules for calls that fail, in the store or at the processor. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { answerText, done, ended, headed, made, Name, name } from '../../world/phrases.ts';
import { sameResponse } from '../../world/responses.ts';
import type { Call } from '../../world/runs.ts';
import {
  answerOf,
  chargeState,
  isBefore,
  isCharged,
  isHeard,
  isSettled,
  leftBehind,
  ofAnyRun,
  sameBody,
  untroubled,
  wasDeclined,
  writerOf,
} from './facts.ts';
import { answered, retried } from './situations.ts';

const isServerError = (status: number): boolean => status === 502 || status === 503 || status === 504;

/** Whether a repeated write found another request's entry. Its handler cannot tell that from a race that it lost. */
const metARival = ({ repeats, refused, seen }: Call): boolean =>
  repeats !== null && refused && seen !== null && seen !== repeats.after;

export const unavailableIs503 = defineRule<History>({
  id: 'unavailable-is-503',
  title: 'An unavailable store means 503, and no charge without a claim',
  headline: 'A store failure got the wrong status',
  explanation:
    'Without the store, a handler cannot tell a new payment from a retry. A 503 tells the client to try again later.',
  source: 'the task: “If the store is unavailable”',
  reached: answered(({ storeFailedInTime }) => storeFailedInTime),
  check: ofAnyRun((run, { store }): Finding | null => {
    const failed = run.storeCalls.find(({ faulted }) => faulted);
    const answer = answerOf(run);
    if (!failed) return null;
    const open = run.creates.find(
      (call) => !call.claimed && failed.settledIn >= 0 && failed.settledIn <= call.issuedIn,
    );
    if (open)
      return headed(
        'A handler charged although the store had failed',
        finding`The store failed for ${name(run)} ${done(failed)}, and its handler called create ${made(open)} without holding the claim.`,
      );
    const last = run.storeCalls.filter(({ settledIn }) => settledIn >= 0 && settledIn <= run.endedIn).at(-1);
    if (!answer || !last?.faulted || metARival(last)) return null;
    const state = chargeState(run);
    // A handler with several entries may know its answer already, and only have failed to release a lock.
    const mayHaveTold = ({ storeKey }: Call): boolean =>
      !store.readable || (last.verb === 'remove' && storeKey !== last.storeKey);
    if (state === 'none' && run.storeCalls.some((call) => isHeard(call) && mayHaveTold(call))) return null;
    const fits =
      answer.status === 503 ||
      (state === 'charged' && isCharged(answer)) ||
      (state === 'declined' && answer.status === 402) ||
      state === 'failed' ||
      state === 'pending' ||
      state === 'refused';
    if (fits) return null;
    const right = state === 'charged' ? '200, 201 or 503' : state === 'declined' ? '402 or 503' : '503';
    return finding`The store failed for ${name(run)} ${done(last)}, and the request got ${answer.status} ${ended(run)}; expected ${right}.`;
  }),
});

export const processorFailureIsTold = defineRule<History>({
  id: 'processor-failure-is-5xx',
  title: 'A processor failure or timeout gets 502, 503 or 504',
  headline: 'A failed charge got the wrong status',
  explanation: 'The client needs to know that it can retry. A 402 would be final, and a 200 would be untrue.',
  source: 'the task: “If the processor is unavailable or times out”',
  reached: answered((run) => chargeState(run) === 'failed'),
  check: ofAnyRun((run) => {
    const answer = answerOf(run);
    if (!answer || chargeState(run) !== 'failed') return null;
    const call = run.creates.at(-1)!;
    if (isServerError(answer.status) || call.settledIn > run.endedIn) return null;
    const code = call.outcome?.kind === 'failed' ? call.outcome.code : '';
    return finding`The charge for ${name(run)} failed with ${code} ${done(call)}, and the request got ${answer.status} ${ended(run)}; expected 502, 503 or 504.`;
  }),
});

export const transientFailureStoredOrReleased = defineRule<History>({
  id: 'transient-failure-stored-or-released',
  title: 'A transient failure is stored, or its key is released',
  headline: 'The retry of a failed charge got the wrong response',
  explanation:
    'A 5xx invites the client to retry. If the key stays claimed, each retry hears that a payment is in flight, although no handler is working on it.',
  source: 'the task: “After a transient failure”',
  reached: retried((first) => chargeState(first) === 'failed' && !leftBehind(first)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    const { mates } = run;
    if (!answer || !untroubled(run) || isCharged(answer)) return null;
    if (mates.some((mate) => !isBefore(mate, run) || !sameBody(mate, run) || leftBehind(mate) || isSettled(mate)))
      return null;
    const failed = mates.find((mate) => chargeState(mate) === 'failed');
    if (!failed || (answer.status === 402 && [run, ...mates].some(wasDeclined))) return null;
    if (mates.some((mate) => sameResponse(answerOf(mate)!, answer) && isServerError(answer.status))) return null;
    const [again] = run.creates;
    if (again)
      return finding`The charge for ${name(failed)} had failed. Its retry, ${name(run)}, called create ${made(again)} and met no fault, but got ${answerText(run)} ${ended(run)}.`;
    const isClaimed = writerOf(run.found, history)?.leaves === 'claim';
    return finding`${Name(failed)} got ${answerText(failed)} ${ended(failed)} after the processor had failed. Its retry, ${name(run)}, got ${answerText(run)} ${ended(run)}, which is neither the same response nor a new try${isClaimed || run.found?.record?.status === 'in_progress' ? ': the key was still claimed' : ''}.`;
  }),
});

/** Reports a call whose arguments do not fit the contract. */
export function misuseOf(call: Call, { runs, store }: History): Finding | null {
  if (call.outcome?.kind !== 'misused') return null;
  const signature = store.functions[call.name]?.signature ?? 'create({ amount, currency, cardToken, idempotencyKey? })';
  return finding`${Name(runs[call.request]!)} called ${call.name} ${made(call)}, but its ${call.outcome.words}; the signature is ${signature}.`;
}

export const callsAsAgreed = defineRule<History>({
  id: 'calls-as-agreed',
  title: 'Store and processor calls follow the contract',
  headline: 'A call did not fit the contract',
  explanation: 'A real store or processor refuses a malformed call, and the payment fails.',
  source: 'the task: “Follow the contract’s types”',
  reached: ({ calls }) => calls.length > 0,
  check(history) {
    const call = history.calls.find(({ outcome }) => outcome?.kind === 'misused');
    return call ? misuseOf(call, history) : null;
  },
});
