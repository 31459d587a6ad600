/** The shared rules for takeovers, made sharper: a record says whose claim it is, and how old. */
import {
  answerOf,
  isCharged,
  leftBehind,
  ofAnyRun,
  overlap,
  reusedKey,
  sameBody,
  untroubled,
  writerOf,
} from '#content/families/payments/suite/rules/facts.ts';
import * as processing from '#content/families/payments/suite/rules/processing.ts';
import { toRepeat } from '#content/families/payments/suite/rules/retention.ts';
import { answered, repeated } from '#content/families/payments/suite/rules/situations.ts';
import * as shared from '#content/families/payments/suite/rules/takeovers.ts';
import type { History } from '#content/families/payments/world/history.ts';
import {
  arrived,
  bodyText,
  clock,
  done,
  ended,
  made,
  Name,
  name,
  when,
} from '#content/families/payments/world/phrases.ts';
import { isFinal, isTransient } from '#content/families/payments/world/responses.ts';
import type { Call, Run } from '#content/families/payments/world/runs.ts';
import { callMsMax, staleMs } from '#content/families/payments/world/schedule.ts';
import { grouped } from '#contract/text/counted.ts';
import { finding, type Finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { tookOverTooLate } from './late-takeovers.ts';
import { claimFound, createdAtOf, hasOneRecord, lossBeforeCharge, lossOfClaim, updateIn } from './records.ts';

export const leftClaimKeepsItsBody = defineRule<History>({
  ...shared.leftClaimKeepsItsBody,
  reached: repeated((run, first) => claimFound(run) === 'abandoned' && !sameBody(first, run)),
  check: (history) => takenByAnotherBody(history) ?? shared.leftClaimKeepsItsBody.check(history),
});

const takenByAnotherBody = ofAnyRun((owner, history) => {
  const taken = lossOfClaim(owner, history) ?? lossBeforeCharge(owner, history);
  const run = taken && history.runs[taken.request]!;
  if (!run || sameBody(run, owner) || run.payment !== owner.payment) return null;
  // A body that the processor refused has no right to the key.
  if (reusedKey(owner) && owner.endedIn < taken.effectIn!) return null;
  const call = run.creates.find(({ id }) => id > taken.id);
  if (!call) return null;
  return finding`${Name(owner)} arrived ${arrived(owner)} and claimed the key for ${bodyText(owner)}. ${Name(run)}, for ${bodyText(run)}, took over that claim ${done(taken)} and called create ${made(call, taken)}. A different body must be refused, however old the claim is.`;
});

export const youngClaimLeftAlone = defineRule<History>({
  ...shared.youngClaimLeftAlone,
  reached: answered((run) => claimFound(run) === 'young'),
  check: (history) => updatedTooSoon(history) ?? shared.youngClaimLeftAlone.check(history),
});

const updatedTooSoon = ofAnyRun((owner, history) => {
  const { runs } = history;
  const taken = lossOfClaim(owner, history);
  if (taken?.name !== 'update' || taken.request === owner.index) return null;
  // A handler may leave a transient failure in the record for the next request to reopen. Such a record is no longer
  // a claim.
  if (isTransient(taken.before!.record!.response) || runs[taken.request]!.found?.record!.response) return null;
  if (owner.end.kind === 'answered' && owner.endedAt <= taken.issuedAt) return null;
  const expected = updateIn(taken)!.expected;
  const age = expected === null ? Infinity : taken.issuedAt - (expected - owner.startMs);
  // The very millisecond is left open, because only luck would hit it.
  if (age >= staleMs) return null;
  // The clock would round this age up to two minutes.
  const ageText = staleMs - age < 1_000 ? `${grouped(Math.floor(age))} ms` : clock(age);
  return finding`${Name(owner)} arrived ${arrived(owner)} and claimed the key. ${Name(runs[taken.request]!)} took over that claim when it was ${ageText} old, with an update ${done(taken)}. A claim counts as abandoned only once it is more than two minutes old.`;
});

export const staleClaimRecovered = defineRule<History>({
  ...shared.staleClaimRecovered,
  reached: repeated((run, first) => claimFound(run) === 'abandoned' && sameBody(first, run) && untroubled(run)),
  check: (history) => notTakenOver(history) ?? shared.staleClaimRecovered.check(history) ?? tookOverTooLate(history),
});

const notTakenOver = ofAnyRun((run, history) => {
  const answer = answerOf(run);
  const { found } = run;
  const { mates } = run;
  if (!answer || found?.record!.status !== 'in_progress' || found.expiresAt <= run.endedAt || !untroubled(run))
    return null;
  const age = run.arrivedAt - (found.record.createdAt - run.startMs);
  if (age <= staleMs || mates.some((mate) => overlap(mate, run) || !sameBody(mate, run))) return null;
  if (!hasOneRecord(run, history)) return null;
  const left = history.runs[writerOf(found, history)!.request]!;
  if (!leftBehind(left) || isCharged(answer) || answer.status === 402) return null;
  return finding`${Name(left)} abandoned its claim ${ended(left)}. More than two minutes later, ${name(run)} got ${answer.status} ${ended(run)} instead of taking over the claim.`;
});

export const oneCreateAtATime = defineRule<History>({
  ...processing.oneCreateAtATime,
  check: processing.secondCreate(lookedAbandoned),
});

export const noReprocessing = defineRule<History>({
  ...processing.noReprocessing,
  reached: answered(({ found }) => !!found?.record?.response && isFinal(found.record.response)),
  check: (history) => processing.createAfterStoredAnswer(lookedAbandoned)(history) ?? chargedForARetry(history),
});

/** A handler must not escape the rule by never marking its record as completed. */
const chargedForARetry = ofAnyRun((run, history) =>
  toRepeat(run) ? processing.createAfterGivenAnswer(run, history) : null,
);

/**
 * Explains a needless charge or a late write of `run`, if it comes from a takeover that was in order: a claim looked abandoned,
 * although its handler was still working.
 */
export function lookedAbandoned(run: Run, call: Call, { runs }: History): Finding | null {
  for (const owner of runs) {
    const taken = owner.lostBy;
    const expected = (taken && updateIn(taken)?.expected) ?? null;
    if (!taken || expected === null) continue;
    if (owner !== run && taken.request !== run.index) continue;
    const decidedIn = call.name === 'create' ? call.issuedIn : call.effectIn!;
    if (taken.effectIn! > decidedIn || owner.endedIn < taken.effectIn!) continue;
    const claim = owner.calls.findLast((one) => one.wrote && one.effectIn! < taken.effectIn!);
    if (!claim || taken.issuedAt - (expected - owner.startMs) <= staleMs) continue;
    const taker = name(runs[taken.request]!);
    const ageMs = claim.issuedAt - (expected - owner.startMs);
    const takeover = when(taken.effectIn!, taken.effectAt!, claim);
    if (createdAtOf(claim) === null || ageMs > callMsMax || taken.issuedAt - claim.issuedAt <= staleMs)
      return finding`${Name(owner)} had written its claim ${done(claim)} with a createdAt that was already ${clock(ageMs)} old, so ${taker} could take it over ${takeover}. Write a fresh now() when you claim.`;
    const retry =
      call.name === 'create' ? (owner.creates.findLast(({ issuedIn }) => issuedIn <= call.issuedIn) ?? claim) : call;
    return finding`${Name(owner)} had written its claim ${done(claim)}, and was still working when its createdAt was two minutes old, so ${taker} could take it over ${when(taken.effectIn!, taken.effectAt!, retry)}. Finish within two minutes, or renew createdAt.`;
  }
  return null;
}
