/** How long a handler's calls take in virtual time. */
import { type Deeds, troubleWith } from './deeds.ts';
import type { Call, Run } from './history.ts';
import { dayMs } from './schedule.ts';
import { Unreadable } from './store.ts';

/** The usual durations of a store call and of a charge. */
const storeMs = 8;
const chargeMs = 120;

/**
 * The store slows down for a handler that polls, so that minutes of polling cost few steps. The slowdown is limited: a
 * handler that counts its polls instead of reading the clock waits at most about twice as long as it intended.
 */
const patience = {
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
    /** A store call then takes this fraction of the handler's last sleep. */
    shareOfSleep: 0.8,
    /** The cap on that duration, which matters after a long sleep. */
    callMsMax: 2_000,
    /** After `afterCalls` calls in all, a store call takes at least `callMsMin`, however short the sleeps are. */
    long: { afterCalls: 100, callMsMin: 40 },
  },
};

/** Virtual milliseconds from a call to its outcome. */
export function durationOf(call: Call, run: Run, deeds: Deeds): number {
  if (call.name === 'sleep') return sleepMs(call);
  const slow = troubleWith(deeds, call, 'slow');
  if (slow) return slow.ms;
  return call.name === 'create' ? chargeMs : storeCallMs(run);
}

function storeCallMs({ calls, polling }: Run): number {
  const { spinning, sleeping } = patience;
  if (polling.calls > spinning.long.afterCalls) return spinning.long.callMs;
  if (polling.calls > spinning.brief.afterCalls) return spinning.brief.callMs;
  if (polling.sleptMs === 0 || calls.length <= sleeping.afterCalls) return storeMs;
  const leastMs = calls.length > sleeping.long.afterCalls ? sleeping.long.callMsMin : storeMs;
  return Math.max(leastMs, Math.min(sleeping.callMsMax, sleeping.shareOfSleep * polling.sleptMs));
}

const sleepMs = ({ deed }: Call): number =>
  deed instanceof Unreadable || deed.name !== 'sleep' ? 0 : Math.min(deed.ms, 10 * dayMs);
