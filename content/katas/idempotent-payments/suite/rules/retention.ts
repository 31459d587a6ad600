/** What several rules ask about an earlier response: must a retry repeat it, and did its record live long enough? */
import { isBefore, isSettled, matesOf, overlap, sameBody, untroubled } from '../facts.ts';
import { resolvedTrue, type Call, type History, type Run } from '../history.ts';
import { dayMs } from '../schedule.ts';

/** The time to live, in ms, of the record that the call inserted. Null if it inserted none. */
export function livesMs({ name: called, outcome, args }: Call): number | null {
  if (called !== 'insert' || outcome?.kind !== 'answered' || outcome.value !== resolvedTrue) return null;
  return (JSON.parse(args) as [unknown, unknown, { ttlMs: number }])[2].ttlMs;
}

/**
 * Returns the insert of `first` if its time to live was under a day and the record had expired when `run` arrived. The
 * response cannot be repeated then.
 */
export function expiredEarly(first: Run, run: Run): Call | undefined {
  if (run.found !== null) return undefined;
  return first.calls.find((call) => {
    const ms = livesMs(call);
    return ms !== null && ms < dayMs && call.settledAt! + ms <= run.arrivedAt;
  });
}

/** The earlier request whose final response `run` must repeat, or undefined if there is none. */
export function toRepeat(run: Run, history: History): Run | undefined {
  const mates = matesOf(run, history);
  if (!untroubled(run) || mates.some((mate) => overlap(mate, run))) return undefined;
  return mates.find((mate) => isBefore(mate, run) && isSettled(mate) && sameBody(mate, run));
}
