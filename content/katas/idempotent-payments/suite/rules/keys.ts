/** Rules for the key itself: a request needs one, a fresh claim is left alone, and a key lives for 24 hours. */
import { grouped } from '../../../../../contract/text/counted.ts';
import { finding, type Finding } from '../../../../../grader/check/finding.ts';
import { invariant } from '../../../../../grader/kit/invariant.ts';
import {
  answerOf,
  chargeState,
  creates,
  hasClaimed,
  isBefore,
  isCharged,
  isSettled,
  leftBehind,
  matesOf,
  movesOf,
  ofAnyRun,
  overlap,
  untroubled,
  wasDeclined,
} from '../facts.ts';
import { epochMs } from '../environment.ts';
import type { History, Run } from '../history.ts';
import { dayMs, staleMs } from '../schedule.ts';
import { answered, claimFound, repeated, wasCharged } from '../situations.ts';
import { arrived, clock, done, ended, keyText, made, Name, name, when } from '../words.ts';
import { expiredEarly, livesMs, toRepeat } from './retention.ts';

export const missingKeyRefused = invariant<History>({
  id: 'missing-key-refused',
  title: 'A request gets 400 if, and only if, it has no key',
  explanation:
    'Without a key, a retry looks like a new payment, so nothing may be stored or charged. An empty key counts as missing.',
  source: 'IETF draft Idempotency-Key, section 2.7',
  reached: answered(({ plan }) => !plan.key),
  check: ofAnyRun((run): Finding | null => {
    if (run.plan.key) return answerOf(run)?.status === 400 ? refusedWithAKey(run) : null;
    const what = run.plan.key === null ? 'without an Idempotency-Key' : 'with an empty Idempotency-Key';
    const [charge] = creates(run);
    if (charge)
      return finding`${Name(run)} arrived ${what} ${arrived(run)}, and its handler called create ${made(charge)}.`;
    const claim = run.calls.find((call) => call.name === 'insert');
    if (claim)
      return finding`${Name(run)} arrived ${what} ${arrived(run)}, and its handler inserted a record ${made(claim)}.`;
    const answer = answerOf(run);
    if (!answer || answer.status === 400 || run.storeFailed) return null;
    return finding`${Name(run)} arrived ${what} ${arrived(run)} and got ${answer.status} ${ended(run)}; expected 400.`;
  }),
});

/** Any text is a valid key, so a handler that refuses one has most likely read the wrong header name. */
const refusedWithAKey = (run: Run): Finding =>
  finding`${Name(run)} arrived with the Idempotency-Key ${keyText(run)} ${arrived(run)}, but got 400 ${ended(run)} as if it had none. Header names are lower case, as in headers['idempotency-key'], and any non-empty string is a valid key.`;

export const youngClaimLeftAlone = invariant<History>({
  id: 'young-claim-left-alone',
  title: 'Only a claim that is more than two minutes old is taken over',
  explanation:
    'A younger claim may belong to a slow request that is still running. Taking it over lets two handlers charge.',
  source: 'the prompt: “Leave younger claims alone”',
  reached: answered((run) => claimFound(run) === 'young'),
  check: ofAnyRun((owner, { runs }) => {
    const taken = owner.lostBy;
    if (taken?.name !== 'update' || taken.request === owner.index) return null;
    // A handler may leave a transient failure in the record for the next request to reopen. Such a record is no longer
    // a claim.
    if (taken.reopens || runs[taken.request]!.found?.response) return null;
    if (owner.end.kind === 'answered' && owner.endedAt <= taken.issuedAt) return null;
    const expected = (JSON.parse(taken.args) as [unknown, unknown, { createdAt?: number }?])[2]?.createdAt;
    const age = expected === undefined ? Infinity : taken.issuedAt - (expected - epochMs);
    // The very millisecond is left open, because only luck would hit it.
    if (age >= staleMs) return null;
    // The clock would round this age up to two minutes.
    const ageText = staleMs - age < 1_000 ? `${grouped(Math.floor(age))} ms` : clock(age);
    return finding`${Name(owner)} arrived ${arrived(owner)} and claimed the key. ${Name(runs[taken.request]!)} took over that claim when it was ${ageText} old, with an update ${done(taken)}. A claim counts as abandoned only once it is more than two minutes old.`;
  }),
});

const hourMs = 3_600_000;

export const keysLiveForADay = invariant<History>({
  id: 'keys-live-24-hours',
  title: 'A key lives for 24 hours',
  explanation: 'Clients may retry for a whole day. Once the record is gone, a retry looks like a new payment.',
  source: 'the prompt: “Keys live for 24 hours”',
  reached: repeated((run, first) => run.found !== null && run.arrivedAt - first.arrivedAt > dayMs - hourMs),
  check: ofAnyRun((run, history) => {
    const first = toRepeat(run, history);
    if (!first) return null;
    const insert = expiredEarly(first, run);
    if (!insert) return run.arrivedAt - first.arrivedAt > dayMs - hourMs ? onlyJustInTime(first, run, history) : null;
    return finding`${Name(first)} inserted its record ${done(insert)} with a ttlMs of ${livesMs(insert)!}, so the record was gone when its retry, ${name(run)}, arrived ${when(run.startedIn, run.arrivedAt, insert)}. Keys must live for 24 hours (${dayMs} ms).`;
  }),
});

/**
 * No retry can probe the very last moment, because a right handler may take a while to read the record. So if a payment
 * has a single record, this compares its time to live. A handler that replaced a record may give it the time that is
 * left.
 */
function onlyJustInTime(first: Run, run: Run, { calls }: History): Finding | null {
  const inserts = calls.filter((call) => livesMs(call) !== null);
  const insert = inserts.at(-1);
  if (insert?.request !== first.index || livesMs(insert)! >= dayMs) return null;
  const isSingle = inserts.every(({ storeKey }) => storeKey === insert.storeKey);
  if (!isSingle || (inserts.length > 1 && first.calls.some((call) => call.name === 'delete'))) return null;
  return finding`${Name(first)} inserted its record ${done(insert)} with a ttlMs of ${livesMs(insert)!}, which is ${clock(dayMs - livesMs(insert)!)} short of 24 hours (${dayMs} ms). ${Name(run)} arrived ${when(run.startedIn, run.arrivedAt, insert)}, just in time, but a later retry would be charged again.`;
}

export const keysExpire = invariant<History>({
  id: 'keys-expire',
  title: 'After 24 hours the key is free',
  explanation:
    'Clients may use a key again after a day. If the old record is still there, their new payment is refused or never made.',
  source: 'the prompt: “then are free for any new payment”',
  reached: answered((run, { runs }) =>
    runs.some((old) => old.epoch < run.epoch && old.plan.key === run.plan.key && old.calls.some(hasClaimed)),
  ),
  check: ofAnyRun((run, history) => {
    if (
      run.epoch === 0 ||
      !run.plan.key ||
      answerOf(run)?.status === 400 ||
      !untroubled(run) ||
      matesOf(run, history).length > 0
    )
      return null;
    const earlier = history.runs.filter((other) => other.epoch < run.epoch && other.plan.key === run.plan.key);
    const before = earlier.findLast(({ calls }) => calls.some((call) => livesMs(call) !== null)) ?? earlier[0];
    const answer = answerOf(run);
    if (!before || !answer || (isCharged(answer) && run.calls.some(({ moved }) => moved))) return null;
    const insert = before.calls.find((call) => (livesMs(call) ?? 0) > dayMs);
    if (insert)
      return finding`${Name(before)} inserted its record ${done(insert)} with a ttlMs of ${livesMs(insert)!}, and ${name(run)}, which used the key again ${arrived(run)}, got ${answer.status} ${when(run.endedIn, run.endedAt, insert)} without a new charge. Keys must live for 24 hours (${dayMs} ms).`;
    return finding`${Name(before)} used the key ${arrived(before)}, and ${name(run)} used it again ${arrived(run)}, once its 24 hours were up. It got ${answer.status} ${ended(run)} without a new charge.`;
  }),
});

export const firstRequestIsCharged = invariant<History>({
  id: 'first-request-is-charged',
  title: 'A request with a free key is charged, and gets 200 or 201',
  explanation: 'Refusing every payment would never charge twice, but nobody could pay.',
  source: 'the prompt: “Statuses”',
  reached: answered((run) => run.found === null && wasCharged(run)),
  check: ofAnyRun((run, history) => {
    const answer = answerOf(run);
    const mates = matesOf(run, history);
    if (!answer || !run.plan.key || !untroubled(run) || isCharged(answer) || answer.status === 400) return null;
    const made201 = creates(run).find(({ outcome }) => outcome?.kind === 'answered');
    if (made201)
      return finding`${Name(run)} called create ${made(made201)} and the charge succeeded, but the request got ${answer.status} ${ended(run)}; expected 200 or 201.`;
    const clean = mates.every((mate) => untroubled(mate) && !leftBehind(mate));
    const free = run.found === null && mates.every((mate) => isBefore(mate, run) && !isSettled(mate));
    const nobody =
      clean && mates.length > 0 && mates.every((mate) => overlap(mate, run)) && movesOf(run, history).length === 0;
    const declined = [run, ...mates].some(wasDeclined);
    // Under a released key the processor may still know another body's charge.
    if ((!free && !nobody) || declined || chargeState(run) === 'refused') return null;
    return finding`${Name(run)} arrived ${arrived(run)} while its key was free, but got ${answer.status} ${ended(run)}; expected 200 or 201.`;
  }),
});
