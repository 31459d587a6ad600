/** Rules for a key's life: it lasts 24 hours, and is then free. */
import { dayMs, hourMs } from '#contract/time-units.ts';
import { type Finding, finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { arrived, because, done, ended, lifeText, name, Name, when } from '../../world/phrases.ts';
import type { Run } from '../../world/runs.ts';
import { answerOf, hasClaimed, isCharged, namedId, ofAnyRun, untroubled, wasDeclined } from './facts.ts';
import { expiredEarly, livesMs, toRepeat } from './retention.ts';
import { answered, movedMoney, repeated, wasCharged } from './situations.ts';

export const keysLiveForADay = defineRule<History>({
  id: 'keys-live-24-hours',
  title: 'A key lives for 24 hours',
  headline: 'A record was given less than 24 hours',
  explanation: 'Clients may retry for a whole day. Once the record is gone, a retry looks like a new payment.',
  source: 'the task: “Keys live for 24 hours”',
  reached: repeated((run, first) => run.found !== null && run.arrivedAt - first.arrivedAt > dayMs - hourMs),
  check: ofAnyRun((run) => {
    const first = toRepeat(run);
    const last = first && expiredEarly(first, run);
    if (!last) return null;
    // The last write may only have kept the expiry.
    const write = first.calls.find(({ leaves, after }) => leaves && after?.expiresAt === last.after?.expiresAt) ?? last;
    return finding`${Name(first)} wrote its record ${done(write)} ${lifeText(write)}, so it had expired when its retry, ${name(run)}, arrived ${when(run.startedIn, run.arrivedAt, write)}. Keys must live for 24 hours (${dayMs} ms).`;
  }),
});

/** If the request's key was used more than a day ago and is not free yet, returns a request that used it. */
export function stillHeldBy(run: Run, history: History): Run | undefined {
  const answer = answerOf(run);
  if (run.epoch === 0 || !run.plan.key || !answer || answer.status === 400 || !untroubled(run)) return undefined;
  if (run.mates.length > 0 || wasDeclined(run) || (isCharged(answer) && movedMoney(run))) return undefined;
  const earlier = history.runs.filter((other) => other.epoch < run.epoch && other.plan.key === run.plan.key);
  return earlier.findLast(({ calls }) => calls.some((call) => !call.before && livesMs(call) !== null)) ?? earlier[0];
}

export const notFreed = (before: Run, run: Run): Finding =>
  finding`${Name(before)} used the key ${arrived(before)}, and ${name(run)} used it again ${arrived(run)}, once its 24 hours were up. It got ${answerOf(run)!.status} ${ended(run)} without a new charge.`;

/** Explains why a request found an entry from an earlier day. */
function whyStillThere(run: Run, { calls, runs }: History): Finding | null {
  const found = run.calls.find(({ seen }) => seen !== null);
  const last = found && calls.find(({ wrote, after }) => wrote && after === found.seen);
  if (!last || last.request === run.index) return null;
  const { key, expiresAt } = last.after!;
  if (expiresAt <= found.effectAt!)
    return finding`Its ${found.name} found the old item ${done(found)}, which had expired but was still there. An expired item must count as missing.`;
  const write = calls.findLast(
    ({ wrote, before, after }) =>
      wrote && after?.key === key && after.expiresAt === expiresAt && before?.expiresAt !== expiresAt,
  )!;
  return finding`${Name(runs[write.request]!)}’s ${write.name} ${done(write)} had left the record ${lifeText(write)}.`;
}

export const keysExpire = defineRule<History>({
  id: 'keys-expire',
  title: 'After 24 hours the key is free',
  headline: 'An old key could not pay again after 24 hours',
  explanation:
    'Clients may use a key again after a day. If the old record is still there, their new payment is refused or never made.',
  source: 'the task: “then are free for any new payment”',
  reached: answered((run, { runs }) =>
    runs.some((old) => old.epoch < run.epoch && old.plan.key === run.plan.key && old.calls.some(hasClaimed)),
  ),
  check: ofAnyRun((run, history) => {
    const before = stillHeldBy(run, history);
    if (!before) return oldAnswerTo(run, history);
    // Another rule reports a handler that charges nobody.
    if (before.creates.length === 0 && untroubled(before)) return null;
    return because(notFreed(before, run), whyStillThere(run, history));
  }),
});

/** A new payment is told of a charge that its key made on an earlier day. */
export function oldAnswerTo(run: Run, { calls, runs }: History): Finding | null {
  if (run.epoch === 0 || !wasCharged(run)) return null;
  const move = calls.find(({ moved }) => moved && moved.id === namedId(run));
  const payer = move && runs[move.request]!;
  if (!payer || payer.epoch === run.epoch || payer.plan.key !== run.plan.key) return null;
  return finding`${Name(payer)} paid with ${move.moved!.id} ${done(move)}. The key’s 24 hours were up when ${name(run)} arrived, but it got that old charge ${ended(run)}. A new claim must not keep the old answer.`;
}
