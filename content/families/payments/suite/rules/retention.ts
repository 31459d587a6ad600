/** What several rules ask about an earlier response: must a retry repeat it, and did its record live long enough? */
import { dayMs } from '#contract/time-units.ts';
import type { Call, Run } from '../../world/runs.ts';
import { isBefore, isSettled, overlap, sameBody, untroubled } from './facts.ts';

/** See `Call.livesMs`. A call that never settled has none. */
export const livesMs = (call: Call): number | null => (call.outcome ? call.livesMs : null);

/**
 * Returns the write of `first` whose time to live was under a day and had run out when `run` arrived. The response
 * cannot be repeated then.
 */
export function expiredEarly(first: Run, run: Run): Call | undefined {
  if (run.found !== null) return undefined;
  return first.calls.find((call) => {
    const ms = livesMs(call);
    return ms !== null && ms < dayMs && call.effectAt! + ms <= run.arrivedAt;
  });
}

/** The earlier request whose final response `run` must repeat, or undefined if there is none. */
export function toRepeat(run: Run): Run | undefined {
  const { mates } = run;
  if (!untroubled(run)) return undefined;
  return mates.find((mate) => isSettled(mate) && sameBody(mate, run) && wasOverFor(mate, run));
}

/** Whether `first` had ended before `run` arrived, and before every request that overlapped with `run`. */
export const wasOverFor = (first: Run, run: Run): boolean =>
  isBefore(first, run) && run.mates.every((mate) => !overlap(mate, run) || isBefore(first, mate));
