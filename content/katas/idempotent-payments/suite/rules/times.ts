/** The shared rules for times, made sharper: the contract fixes a record's `ttlMs` and `createdAt`. */
import * as shared from '#content/families/payments/suite/rules/expiry.ts';
import { answerOf, ofAnyRun } from '#content/families/payments/suite/rules/facts.ts';
import { callsAsAgreed as wellFormedCalls, misuseOf } from '#content/families/payments/suite/rules/failures.ts';
import { expiredEarly, livesMs, toRepeat } from '#content/families/payments/suite/rules/retention.ts';
import type { History } from '#content/families/payments/world/history.ts';
import { arrived, clock, done, made, Name, name, when } from '#content/families/payments/world/phrases.ts';
import type { Run } from '#content/families/payments/world/runs.ts';
import { dayMs, hourMs } from '#contract/time-units.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { createdAtOf } from './records.ts';

export const keysLiveForADay = defineRule<History>({
  ...shared.keysLiveForADay,
  check: ofAnyRun((run, history) => {
    const first = toRepeat(run);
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
  return finding`${Name(first)} inserted its record ${done(insert)} with a ttlMs of ${livesMs(insert)!}, which is ${clock(dayMs - livesMs(insert)!)} short of 24 hours (${dayMs} ms). ${Name(run)} arrived ${when(run.startedIn, run.arrivedAt, insert)}, just in time, but a later retry would find no record.`;
}

export const keysExpire = defineRule<History>({
  ...shared.keysExpire,
  check: ofAnyRun((run, history) => {
    const before = shared.stillHeldBy(run, history);
    if (!before) return shared.oldAnswerTo(run, history);
    const insert = before.calls.find((call) => (call.livesMs ?? 0) > dayMs);
    if (!insert) return shared.notFreed(before, run);
    return finding`${Name(before)} inserted its record ${done(insert)} with a ttlMs of ${insert.livesMs!}, and ${name(run)}, which used the key again ${arrived(run)}, got ${answerOf(run)!.status} ${when(run.endedIn, run.endedAt, insert)} without a new charge. Keys must be free after 24 hours (${dayMs} ms).`;
  }),
});

/** A program that counts nanoseconds, as Go does, rounds otherwise than the judge, and may be microseconds ahead. */
const aheadMsMax = 0.1;

export const callsAsAgreed = defineRule<History>({
  ...wellFormedCalls,
  explanation:
    'A real store or processor refuses a malformed call, and the payment fails. A `createdAt` that is not from `now()` misleads other handlers about whether a claim is abandoned.',
  source: 'the contract: IdempotencyRecord, IdempotencyStore, ChargeApi',
  check: ofAnyRun((run, history): Finding | null => {
    for (const call of run.calls) {
      const misuse = misuseOf(call, history);
      if (misuse) return misuse;
      const createdAt = createdAtOf(call);
      if (createdAt === null) continue;
      // The clock may be between two milliseconds, and a handler may round it either way, as a database would.
      const latest = Math.ceil(run.startMs + call.issuedAt) + aheadMsMax;
      if (createdAt >= Math.floor(run.startMs + run.arrivedAt) && createdAt <= latest) continue;
      const kept = history.calls.some(
        (other) => other.id < call.id && other.storeKey === call.storeKey && createdAtOf(other) === createdAt,
      );
      if (kept) continue;
      return finding`${Name(run)} arrived ${arrived(run)}, and its handler wrote a createdAt of ${createdAt} ${made(call)}, when now() was ${run.startMs + call.issuedAt}: createdAt must be a value that now() returned during this request.`;
    }
    return null;
  }),
});
