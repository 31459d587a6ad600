/**
 * Rules for a dead server's claim. They go by conduct: a handler that died during its charge held the claim, and the
 * next one that charges has taken it over.
 */
import { type Finding, finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import type { History } from '../../world/history.ts';
import {
  arrived,
  because,
  bodyText,
  clock,
  done,
  ended,
  lifeText,
  made,
  Name,
  name,
  when,
} from '../../world/phrases.ts';
import { isFinal } from '../../world/responses.ts';
import type { Call, Run } from '../../world/runs.ts';
import { staleMs } from '../../world/schedule.ts';
import { answerOf, isBefore, ofAnyRun, sameBody, untroubled } from './facts.ts';
import { answered, repeated } from './situations.ts';

const diedCharging = (run: Run): boolean => run.end.kind === 'killed' && run.creates.at(-1)?.outcome === null;

/** The dead handler whose claim no third request had touched by this event. */
function deadHolder(run: Run, event: number): Run | undefined {
  const { mates } = run;
  const owner = mates.findLast((mate) => diedCharging(mate) && mate.endedIn <= event);
  const charge = owner && owner.creates.at(-1)!;
  if (!charge?.claimed) return undefined;
  const wroteSince = ({ wrote, effectIn }: Call): boolean => wrote && effectIn! > charge.issuedIn && effectIn! < event;
  return mates.some((mate) => mate !== owner && mate.calls.some(wroteSince)) ? undefined : owner;
}

function takeoverBy(run: Run): { owner: Run; charge: Call; claim: Call } | undefined {
  const [charge] = run.creates;
  const owner = charge?.claimed && deadHolder(run, charge.issuedIn);
  return owner
    ? { owner, charge, claim: run.calls.findLast(({ claims, id }) => claims && id < charge.id)! }
    : undefined;
}

/** Explains a takeover that needed no decision, because the claim had expired. */
function ranOut(owner: Run, { effectAt }: Call): Finding | null {
  const claim = owner.calls.findLast((call) => call.livesMs !== null && call.after!.expiresAt <= effectAt!);
  return claim ? finding`${Name(owner)} had written its claim ${done(claim)} ${lifeText(claim)}.` : null;
}

/** A handler may keep its times in whole seconds. */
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
  check: ofAnyRun((run) => {
    const takeover = takeoverBy(run);
    if (!takeover || sameBody(takeover.owner, run)) return null;
    const { owner, charge, claim } = takeover;
    const found = finding`${Name(owner)} arrived ${arrived(owner)}, claimed the key for ${bodyText(owner)}, and was killed. ${Name(run)}, for ${bodyText(run)}, claimed the key ${done(claim)} and called create ${made(charge, claim)}. A different body must be refused for 24 hours.`;
    return because(found, ranOut(owner, claim));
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
  check: ofAnyRun((run) => {
    const takeover = takeoverBy(run);
    if (!takeover || !sameBody(takeover.owner, run)) return null;
    const { owner, claim } = takeover;
    const ageMs = claim.effectAt! - owner.arrivedAt;
    if (ageMs >= staleMs - roundingMs) return null;
    const found = finding`${Name(owner)} arrived ${arrived(owner)} and claimed the key. Only ${clock(ageMs)} later, ${name(run)} took over that claim ${done(claim)}. A claim counts as abandoned only once it is more than two minutes old.`;
    return because(found, ranOut(owner, claim));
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
  if (!owner || !untroubled(run) || run.arrivedAt - owner.endedAt <= staleMs + roundingMs) return undefined;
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
