/** Rules for the response itself: every request gets one, and its status is true. */
import { grouped } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { finding, omission } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { arrived, because, clock, done, ended, errorText, name, Name, when } from '../../world/phrases.ts';
import { fastCallsMax } from '../../world/play/durations.ts';
import { callsMax } from '../../world/play/environment.ts';
import type { Call, Run } from '../../world/runs.ts';
import { answerMsMax } from '../../world/schedule.ts';
import {
  answerOf,
  chargeState,
  isCharged,
  leftBehind,
  ofAnyRun,
  overlap,
  reusedKey,
  sameBody,
  wasDeclined,
} from './facts.ts';
import { lastCallOf } from './last-call.ts';
import { answered } from './situations.ts';

export const neverRejects = defineRule<History>({
  id: 'never-rejects',
  title: 'A handler responds instead of rejecting',
  headline: 'The handler failed instead of responding',
  explanation: 'A client needs a status to decide whether to retry. A handler that rejects gives it none.',
  source: 'the task: “Never reject”',
  check: ofAnyRun((run) => {
    if (run.end.kind !== 'rejected') return null;
    const last = run.calls.findLast(({ settledIn }) => settledIn >= 0 && settledIn < run.endedIn);
    const keyless = run.plan.key ? '' : ', which had no Idempotency-Key,';
    if (!last)
      return finding`${Name(run)}${keyless} got no response: its handler rejected ${ended(run)} with ${errorText(run.end.error)}.`;
    // If the handler let a call's error escape, blame that call: it is the one to catch.
    const hasFailed = last.outcome?.kind !== 'answered';
    const by = hasFailed && !run.end.isLocated ? last : run;
    return finding`${Name(run)}${keyless} got no response: after ${last.name} ${hasFailed ? 'had failed' : 'had resolved'} ${done(last)}, its handler rejected ${when(run.endedIn, run.endedAt, by)} with ${errorText(run.end.error)}.`;
  }),
});

export const everyRequestAnswered = defineRule<History>({
  id: 'every-request-answered',
  title: 'Every request gets a response',
  headline: 'A request never got a response',
  explanation:
    'The request that you wait for may have been killed. A handler that waits without end ties up its server and its client.',
  source: 'the task: “Don’t wait for ever”',
  check: ofAnyRun((run, history) => {
    if (run.end.kind !== 'unanswered') return null;
    const last = run.calls.at(-1);
    const found = finding`${Name(run)} arrived ${arrived(run)} and still had no response ${when(run.endedIn, run.endedAt, last)}, ${answerMsMax / minuteMs} minutes later; its handler ${waitText(run)}.`;
    const told = omission(because(found, lastCallOf(run, history)));
    return last && isEndlessSleep(last) ? { ...told, by: last } : told;
  }),
});

/** No poll sleeps for this long, so the sleep itself is the mistake. */
const isEndlessSleep = ({ parsed, settledAt }: Call): boolean =>
  typeof parsed === 'number' && parsed >= answerMsMax && settledAt === null;

/** What a handler was doing when its time ran out, in words that complete "its handler …". */
function waitText({ calls }: Run): string {
  if (calls.length >= callsMax)
    return `had made ${grouped(callsMax)} calls, which is the limit. Await each call before you make the next`;
  const pending = calls.findLast(({ settledAt }) => settledAt === null);
  if (!pending) return 'was waiting for a promise that never settles, with no calls pending';
  const doing =
    typeof pending.parsed === 'number' ? `still had a sleep of ${clock(pending.parsed)} running` : 'was still busy';
  const slowed = `. After ${grouped(fastCallsMax)} calls, its polls took up to 10 seconds each. A wait that counts polls then runs over, unlike one that goes by now()`;
  return `${doing}, at call number ${grouped(calls.length)}${calls.length > fastCallsMax ? slowed : ''}`;
}

const statuses = [200, 201, 400, 402, 409, 422, 502, 503, 504];

export const answersWellFormed = defineRule<History>({
  id: 'answers-well-formed',
  title: 'A response has a valid status and a body',
  headline: 'A response did not fit the contract',
  explanation:
    'Clients know only 200, 201, 400, 402, 409, 422, 502, 503 and 504. Any other answer leaves them guessing whether the customer has paid.',
  source: 'the task: “Statuses”',
  reached: answered(() => true),
  check: ofAnyRun((run, history) => {
    if (run.end.kind === 'misanswered')
      return because(
        finding`The response to ${name(run)} ${ended(run)} cannot be read: the ${run.end.words}.`,
        lastCallOf(run, history),
      );
    const answer = answerOf(run);
    if (!answer || statuses.includes(answer.status)) return null;
    // The table has no row for KEY_REUSED, so any 5xx may report it, also to a request that repeats that answer.
    if (Math.trunc(answer.status / 100) === 5 && [run, ...run.mates].some(reusedKey)) return null;
    return finding`${Name(run)} got ${answer.status} ${ended(run)}, a status that is not in the contract.`;
  }),
});

export const answersFitWhatHappened = defineRule<History>({
  id: 'answers-fit-what-happened',
  title: 'The status matches what happened',
  headline: 'A status reported something that had not happened',
  explanation:
    'A client gives up on 402, waits on 409, mends its request on 422, and retries on 5xx. The wrong status makes it drop a good payment, or pursue a hopeless one.',
  source: 'the task: “Statuses”',
  reached: answered((run) => answerOf(run)!.status > 400 && statuses.includes(answerOf(run)!.status)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    if (!answer || !run.plan.key || isCharged(answer) || !statuses.includes(answer.status)) return null;
    // The rule for missing keys covers this.
    if (answer.status === 400) return null;
    // A malformed call did fail, and the rule for calls reports it.
    if (run.calls.some(({ outcome }) => outcome?.kind === 'misused')) return null;
    const { mates } = run;
    const all = [run, ...mates];
    const left = mates.some(leftBehind) || history.loss !== null;
    const failed = left || chargeState(run) === 'refused' || all.some((one) => one.chargeFailed);
    const reason: Record<number, boolean> = {
      402: all.some((one) => sameBody(one, run) && wasDeclined(one)),
      409: left || mates.some((mate) => overlap(mate, run)),
      422: mates.some((mate) => !sameBody(mate, run)),
      502: failed,
      503: failed || run.storeFailed,
      504: failed,
    };
    if (reason[answer.status]) return null;
    const why: Record<number, string> = {
      402: all.some(wasDeclined) ? 'only a request with a different body was declined' : 'no card was declined',
      409: 'nothing was in flight under its key',
      422: 'its key had not been used with a different body in the last 24 hours',
      502: 'the processor had not failed',
      503: 'neither the store nor the processor had been unavailable',
      504: 'the processor had not failed',
    };
    const found = finding`${Name(run)}, which arrived ${arrived(run)}, got ${answer.status} ${ended(run)}, but ${why[answer.status]!}.`;
    return because(found, lastCallOf(run, history));
  }),
});
