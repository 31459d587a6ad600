/** Rules for processing: which handler may call the processor, and when. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule, type Rule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { because, done, ended, made, Name, name, when } from '../../world/phrases.ts';
import type { Call, Run } from '../../world/runs.ts';
import { letter } from '../../world/schedule.ts';
import {
  answerOf,
  foundNothing,
  hasClaimed,
  isSettled,
  mayClaim,
  ofAnyRun,
  sameBody,
  settledBy,
  writerOf,
} from './facts.ts';
import { expiredEarly } from './retention.ts';
import { charging, duplicateInFlight, retried } from './situations.ts';
import { workedTooLong } from './takeovers.ts';
import { wayPast } from './way-in.ts';

/** A handler that charges after its store call failed has broken another rule first. */
const withoutClaim = ({ claimed }: Call, run: Run): boolean => run.storeFailed && !claimed;

export const chargedWithAClaim = defineRule<History>({
  id: 'charged-with-a-claim',
  title: 'Only the handler that holds the claim charges',
  headline: 'A handler charged without holding the claim',
  explanation: 'Only a write that wins the key keeps other requests out. Without one, two servers can charge at once.',
  source: 'the task: “Only the claim holder charges”',
  reached: charging,
  check: ofAnyRun((run, history) => {
    const { succeeds, wasRefused, writesHadSucceeded } = history.store.phrases;
    const call = run.plan.key && !run.storeFailed ? run.creates.find(({ claimed }) => !claimed) : undefined;
    if (!call) return null;
    const before = run.calls.filter((other) => settledBy(other, call.issuedIn));
    const release = before.findLast(({ wrote, after }) => wrote && !after);
    if (release && before.some(hasClaimed))
      return finding`${Name(run)} deleted its claim ${done(release)}, and then called create ${made(call)}.`;
    const lost = before.findLast(({ refused }) => refused);
    const earlier = run.calls.filter(({ id }) => id < call.id);
    const pending = earlier.find((other) => mayClaim(other, history) && !settledBy(other, call.issuedIn));
    if (!lost && pending)
      return finding`${Name(run)} called create ${made(call, pending)}, before its call to ${pending.name} ${made(pending)} had resolved. Await the ${pending.name} and check that it ${succeeds}.`;
    if (!lost)
      return finding`${Name(run)} called create ${made(call)} without having claimed the key: none of its ${writesHadSucceeded}.`;
    const holder = writerOf(lost.before, history);
    const why = holder ? `${name(history.runs[holder.request]!)} had the key` : 'there was no record';
    const gone = before.find((other) => other.id > lost.id && foundNothing(other));
    return finding`${Name(run)}’s ${lost.name} ${wasRefused} ${done(lost)}: ${why}. ${gone ? `The record was gone when ${gone.name} looked for it, and its` : 'Its'} handler still called create ${made(call)}, without a claim of its own.`;
  }),
});

/** Explains a needless charge of `run`, if it comes from a takeover of a claim whose handler was still working. */
type Overtaken = (run: Run, call: Call, history: History) => Finding | null;

/** What a call did to the owner's claim, in words that complete "request B …". */
function lossText({ after, repeats, name: called }: Call, owner: Run, { store }: History): string {
  if (store.readable) return after ? 'took over its record' : 'deleted its record';
  return `${after ? 'overwrote' : 'deleted'} ${letter(owner.index)}’s claim with ${repeats ? 'the second attempt of its' : 'its'} ${called}`;
}

export const secondCreate = (overtaken: Overtaken): Rule<History>['check'] =>
  ofAnyRun((run, history) => {
    const { runs } = history;
    const call = run.creates.find(({ rival }) => rival && sameBody(runs[rival.request]!, run));
    if (!call || withoutClaim(call, run)) return null;
    const other = runs[call.rival!.request]!;
    const { lostBy } = other;
    const cause = overtaken(run, call, history);
    if (!cause && lostBy && lostBy.effectIn! <= call.issuedIn && lostBy.effectIn! > call.rival!.issuedIn)
      return finding`${Name(other)} called create ${made(call.rival!)} and was still waiting for it when ${lostBy.request === other.index ? 'its own handler' : name(runs[lostBy.request]!)} ${lossText(lostBy, other, history)} ${done(lostBy)}. So ${name(run)} also called create ${made(call, lostBy)}: two calls in flight for one Idempotency-Key.`;
    const found = finding`${Name(other)} called create ${made(call.rival!)}, and ${other === run ? 'its handler' : name(run)} called it for the same Idempotency-Key ${made(call)}, while the first call was still in flight.`;
    return because(found, cause ?? wayPast(other, call, history));
  });

export const oneCreateAtATime = defineRule<History>({
  id: 'one-create-at-a-time',
  title: 'Only one charge call per key is in flight',
  headline: 'Two charge calls at once for one key',
  explanation:
    'Two calls at once mean that the claim kept nobody out. Only the processor then stands between the customer and a double charge.',
  source: 'the task: “Never have two `create` calls in flight”',
  reached: duplicateInFlight,
  check: secondCreate(workedTooLong),
});

export const createAfterStoredAnswer = (overtaken: Overtaken): Rule<History>['check'] =>
  ofAnyRun((run, history) => {
    const call = run.creates.find(({ known }) => known);
    if (!call || withoutClaim(call, run)) return null;
    const { event, named } = call.known!;
    const found = finding`The final response, ${named}, was stored ${when(event, history.happenings[event]!.at)}, but ${name(run)} called create for the same Idempotency-Key ${made(call)}.`;
    const stored = history.calls.find(({ wrote, effectIn }) => wrote && effectIn === event)!;
    return because(found, overtaken(run, call, history) ?? wayPast(history.runs[stored.request]!, call, history));
  });

/** A handler that gave a final answer, and whose store never failed, has had every chance to store it. */
export function createAfterGivenAnswer(run: Run, history: History): Finding | null {
  const call = run.creates.at(-1);
  if (!call || withoutClaim(call, run)) return null;
  const first = [...run.mates, run].find((one) => one.endedIn <= call.issuedIn && isSettled(one) && sameBody(one, run));
  if (!first || expiredEarly(first, run)) return null;
  const found = finding`${Name(first)} got its final response, ${answerOf(first)!.status}, ${ended(first)}, but ${name(run)} called create for the same Idempotency-Key ${made(call)}.`;
  return because(found, workedTooLong(run, call, history) ?? wayPast(first, call, history));
}

export const noReprocessing = defineRule<History>({
  id: 'no-reprocessing',
  title: 'No charge call follows a final response',
  headline: 'A finished payment went to the processor again',
  explanation:
    'The payment is already decided. Another call relies on the processor to remember it, and charges twice if it does not.',
  source: 'the task: “Never call `create` after a final answer is stored”',
  reached: retried(isSettled),
  check: (history) => createAfterStoredAnswer(workedTooLong)(history) ?? ofAnyRun(createAfterGivenAnswer)(history),
});
