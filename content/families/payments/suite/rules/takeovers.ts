/** Rules for a dead server's claim. */
import { grouped } from '#contract/text/counted.ts';
import { type Finding, finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import { arrived, because, bodyText, clock, done, ended, made, Name, name, when } from '../../world/phrases.ts';
import { isFinal } from '../../world/responses.ts';
import type { Call, Run } from '../../world/runs.ts';
import { staleMs } from '../../world/schedule.ts';
import { deadHolder, diedCharging, takeoverBy, whyGone } from './dead-claims.ts';
import { answerOf, isBefore, leftBehind, ofAnyRun, sameBody, untroubled } from './facts.ts';
import { answered, repeated } from './situations.ts';

/** A handler that chooses its own format may keep its times in whole seconds. */
const roundingMs = 1_000;

export const leftClaimKeepsItsBody = defineRule<History>({
  id: 'left-claim-keeps-its-body',
  title: 'An abandoned claim is taken over only for the same body',
  headline: 'A different body took over a claim',
  explanation:
    'The dead server may already have moved the money for the first body, and that client will come back for its answer.',
  source: 'the task: “Take over a claim only for the same body”',
  reached: repeated(
    (run, first) => diedCharging(first) && !sameBody(first, run) && run.arrivedAt - first.endedAt > staleMs,
  ),
  check: ofAnyRun((run, history) => {
    const takeover = takeoverBy(run);
    if (!takeover || sameBody(takeover.owner, run)) return null;
    const { owner, charge, claim } = takeover;
    const found = finding`${Name(owner)} arrived ${arrived(owner)}, claimed the key for ${bodyText(owner)}, and was killed. ${Name(run)}, for ${bodyText(run)}, claimed the key ${done(claim)} and called create ${made(charge, claim)}. A different body must be refused for 24 hours.`;
    return because(found, whyGone(takeover, history));
  }),
});

export const youngClaimLeftAlone = defineRule<History>({
  id: 'young-claim-left-alone',
  title: 'Only a claim that is more than two minutes old is taken over',
  headline: 'A claim was taken over too soon',
  explanation:
    'A younger claim may belong to a slow request that is still running. Taking it over lets two handlers charge.',
  source: 'the task: “Leave younger claims alone”',
  reached: repeated((run, first) => diedCharging(first) && run.arrivedAt - first.arrivedAt < staleMs),
  check: ofAnyRun((run, history) => {
    const takeover = takeoverBy(run);
    // A handler that died sooner may have needed another write before it could charge. If it needed none, the store
    // looks just as if it had died charging, so a retry that takes over too soon does so in that execution too.
    if (!takeover || !sameBody(takeover.owner, run) || !diedCharging(takeover.owner)) return null;
    const { owner, claim } = takeover;
    const ageMs = claim.effectAt! - owner.arrivedAt;
    if (ageMs >= staleMs - (history.store.readable ? 0 : roundingMs)) return null;
    // The clock would round this age up to two minutes.
    const ageText = staleMs - ageMs < roundingMs ? `${grouped(Math.floor(ageMs))} ms` : clock(ageMs);
    const found = finding`${Name(owner)} arrived ${arrived(owner)} and claimed the key. Only ${ageText} later, ${name(run)} took over the key ${done(claim)}. A claim counts as abandoned only once it is more than two minutes old.`;
    return because(found, whyGone(takeover, history));
  }),
});

export const staleClaimRecovered = defineRule<History>({
  id: 'stale-claim-recovered',
  title: 'A retry takes over the claim of a server that died',
  headline: 'An abandoned claim still blocked the payment',
  explanation:
    'A dead server never releases its claim. Unless a retry takes it over, one crash keeps the customer from paying for a day.',
  source: 'the task: “Bonus”',
  reached: answered((run) => abandonedBy(run) !== undefined),
  check: ofAnyRun((run) => {
    const answer = answerOf(run);
    const left = answer && !isFinal(answer) && abandonedBy(run);
    if (!left) return null;
    return finding`${Name(left)} abandoned its claim ${ended(left)}. More than two minutes later, ${name(run)} got ${answer.status} ${ended(run)} instead of taking over the claim.`;
  }),
});

/** The dead handler whose claim this request has every chance to take over. */
function abandonedBy(run: Run): Run | undefined {
  const owner = deadHolder(run, run.startedIn);
  if (!owner || !untroubled(run)) return undefined;
  // A fault may have stopped another takeover halfway, which leaves a younger claim.
  const holders = run.mates.filter((mate) => leftBehind(mate) && mate.calls.some(({ wrote }) => wrote));
  if (holders.some(({ endedAt }) => run.arrivedAt - endedAt <= staleMs + roundingMs)) return undefined;
  return run.mates.every((mate) => isBefore(mate, run) && sameBody(mate, run)) ? owner : undefined;
}

/** Explains a needless charge that comes from a handler that worked for so long that its claim looked abandoned. */
export function workedTooLong(run: Run, call: Call, history: History): Finding | null {
  for (const owner of [run, ...run.mates]) {
    const taken = owner.lostBy;
    if (!taken || taken.request === owner.index || (owner !== run && taken.request !== run.index)) continue;
    if (taken.effectIn! > call.issuedIn || owner.endedIn < taken.effectIn!) continue;
    const claim = owner.calls.findLast(({ wrote, effectIn }) => wrote && effectIn! < taken.effectIn!)!;
    if (taken.effectAt! - claim.issuedAt <= staleMs) continue;
    return finding`${Name(owner)} had written its claim ${done(claim)}, and was still working two minutes later, so ${name(history.runs[taken.request]!)} could take it over ${when(taken.effectIn!, taken.effectAt!, claim)}. Finish within two minutes, or renew the claim.`;
  }
  return null;
}
