/** A request may outlast its key, perhaps by waiting for a dead server. It is then right to make a new payment. */
import type { History } from '../../world/history.ts';
import type { Run } from '../../world/runs.ts';
import { keptMs } from '../../world/schedule.ts';
import { sameBody } from './facts.ts';
import { type PaymentRule, until } from './order.ts';
import { movedMoney } from './situations.ts';

/** These rules do not ask to which day's payment a request belongs. */
const stillOwed: ReadonlySet<string> = new Set([
  'charged-with-a-claim',
  'completed-is-terminal',
  'same-body-is-the-same-request',
  'answer-names-a-charge',
  'never-rejects',
  'answers-well-formed',
]);

/** When the first key that a request outlasts may have expired, or Infinity. */
function nextDayOf({ runs, store }: History): number {
  const ends = runs.map(({ epoch, endedAt }) => {
    if (endedAt < keptMs) return Infinity;
    const [first, ...others] = runs.filter((run) => run.epoch === epoch) as [Run, ...Run[]];
    // Only a key that was really released can be paid with another body, which then has its own 24 hours.
    // The ideal table counts those only from an insert.
    const claimants = others.filter(({ calls }) => !store.readable || calls.some(({ livesMs }) => livesMs !== null));
    const afresh = claimants.find((run) => !sameBody(run, first) && movedMoney(run) && run.endedAt < endedAt);
    const expiresAt = (afresh ?? first).arrivedAt + keptMs;
    return endedAt >= expiresAt ? expiresAt : Infinity;
  });
  return Math.min(...ends);
}

/**
 * Drops a rule once a request outlasts its key, unless the rule holds even then. What broke before then still counts,
 * or a handler could excuse itself by waiting.
 */
export const withinTheDay = (rule: PaymentRule): PaymentRule =>
  stillOwed.has(rule.id) ? rule : until(nextDayOf, rule);
