/** How long a handler's calls take in virtual time. */
import { dayMs } from '#contract/time-units.ts';
import type { Call, Run } from '../runs.ts';
import { answerMsMax, retryMsMax, staleMs } from '../schedule.ts';
import { type PlayContext, troubleWith } from './carry-out.ts';

/** The usual durations of a store call and of a charge. */
const storeMs = 8;
const chargeMs = 120;

/**
 * The store slows down for a handler that polls, so that minutes of polling cost few steps. This first slowdown is
 * limited: a handler that counts its polls instead of reading the clock waits a minute or two longer than it intended.
 */
const pollLimits = {
  /**
   * A handler that polls without sleeping: after `afterCalls` calls since its last sleep, each store call takes
   * `callMs`.
   */
  spinning: {
    brief: { afterCalls: 20, callMs: 100 },
    long: { afterCalls: 100, callMs: 250 },
  },
  /** A handler that sleeps between polls. */
  sleeping: {
    /** The slowdown starts after this many calls in all, sleeps included. */
    afterCalls: 40,
    /** It ends once the request has waited this long, which is long enough to take over any claim. */
    untilMs: staleMs + 30_000,
    /** A store call then takes this fraction of the handler's last sleep. */
    shareOfSleep: 0.8,
    /** The cap on that duration, which matters after a long sleep. */
    callMsMax: 2_000,
    /** After `afterCalls` calls in all, a store call takes at least `callMsMin`, however short the sleeps are. */
    long: { afterCalls: 100, callMsMin: 40 },
  },
};

/**
 * The second slowdown hurries a long wait along: each poll takes a share of the time that the request has waited, so
 * that about a hundred polls reach any deadline. A handler that counts its polls then overshoots, and is not to blame.
 * So only the fast pace judges a long wait, and only a timed one.
 */
const hurry = {
  afterCalls: 250,
  afterCallsIfPatient: 10_000,
  shareOfWait: 0.2,
  /** Short enough that a claim taken at this pace is settled long before it counts as abandoned. */
  callMsMax: 10_000,
};

/** The calls that a request may make before a slowdown can decide its verdict. The prompt states this number. */
export const fastCallsMax = 25_000;

/** Whether the request has made enough calls for either slowdown to have begun. */
export const hasPolled = ({ calls }: Run): boolean => calls.length > pollLimits.spinning.brief.afterCalls;

/**
 * Whether the request's wait is played out. Only a wait that a right handler could have is cut short to save steps: any
 * other ends in the answer that shows the mistake.
 */
export function isTimed(run: Run, { schedule, books: { history } }: PlayContext): boolean {
  if (schedule.timed) return true;
  return !history.loss && !history.runs.some((one) => one.payment === run.payment && mayLeaveItsClaim(one));
}

/** A single failed call before the charge must not lock the key. */
const mayLeaveItsClaim = (run: Run): boolean =>
  run.end.kind === 'killed' ||
  (run.storeFailed &&
    (run.creates.length > 0 || hasPolled(run) || run.storeCalls.filter(({ faulted }) => faulted).length > 1));

/** Whether the request has made so many calls that its wait is hurried along. */
export function isHurried(run: Run, context: PlayContext): boolean {
  const { calls, arrivedAt } = run;
  const { pace } = context;
  if (pace === 'fast' && isTimed(run, context)) return calls.length > fastCallsMax;
  const isEarly = pace === 'patient' && (calls.at(-1)?.issuedAt ?? arrivedAt) - arrivedAt <= retryMsMax;
  return calls.length > (isEarly ? hurry.afterCallsIfPatient : hurry.afterCalls);
}

/** Virtual milliseconds from the request's latest call to its outcome. Marks the call if it is slowed. */
export function durationOf(call: Call, run: Run, context: PlayContext): number {
  const slow = troubleWith(context, call, 'slow');
  if (call.name === 'create') return slow?.ms ?? chargeMs;
  const waitedMs = call.issuedAt - run.arrivedAt;
  const usualMs =
    call.name === 'sleep' ? sleepMs(call) : context.pace === 'fast' ? storeMs : storeCallMs(run, waitedMs);
  // A sleep overruns only in a loop that has no store call to slow down.
  const isPoll = call.name !== 'sleep' || run.calls.at(-2)?.name === 'sleep';
  const hurried = isPoll && isHurried(run, context);
  call.slowed = hurried || slow !== undefined;
  return slow?.ms ?? (hurried ? Math.max(usualMs, hurriedMs(waitedMs, isTimed(run, context))) : usualMs);
}

/** In a timed wait the polls shorten again near the limit, so that a wait that ends just before it is on time. */
function hurriedMs(waitedMs: number, timed: boolean): number {
  const spanMs = timed ? Math.min(waitedMs, Math.abs(answerMsMax - waitedMs)) : waitedMs;
  return Math.min(hurry.callMsMax, storeMs + Math.round(hurry.shareOfWait * spanMs));
}

function storeCallMs({ calls, polling }: Run, waitedMs: number): number {
  const { spinning, sleeping } = pollLimits;
  if (polling.calls > spinning.long.afterCalls) return spinning.long.callMs;
  if (polling.calls > spinning.brief.afterCalls) return spinning.brief.callMs;
  if (polling.sleptMs === 0 || calls.length <= sleeping.afterCalls || waitedMs > sleeping.untilMs) return storeMs;
  const leastMs = calls.length > sleeping.long.afterCalls ? sleeping.long.callMsMin : storeMs;
  return Math.max(leastMs, Math.min(sleeping.callMsMax, sleeping.shareOfSleep * polling.sleptMs));
}

const sleepMs = ({ parsed }: Call): number => Math.min(parsed as number, 10 * dayMs);
