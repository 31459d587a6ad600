/** A request may outlast its key, perhaps by waiting for a dead server. It is then right to make a new payment. */
import { dayMs } from '#contract/time-units.ts';
import type { History } from '../../world/history.ts';
import type { Run } from '../../world/runs.ts';
import { sameBody } from './facts.ts';
import { type PaymentRule, unless } from './order.ts';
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

const endsOnTheNextDay = ({ runs, store }: History): boolean =>
  runs.some(({ epoch, endedAt }) => {
    if (endedAt < dayMs - 1_000) return false;
    const [first, ...others] = runs.filter((run) => run.epoch === epoch) as [Run, ...Run[]];
    // Only a key that was really released can be paid with another body, which then has its own 24 hours.
    // The ideal table counts those only from an insert.
    const claimants = others.filter(({ calls }) => !store.readable || calls.some(({ livesMs }) => livesMs !== null));
    const afresh = claimants.find((run) => !sameBody(run, first) && movedMoney(run) && run.endedAt < endedAt);
    return endedAt - (afresh ?? first).arrivedAt >= dayMs - 1_000;
  });

/** Drops a rule in an execution in which a request outlasts its key, unless the rule holds even then. */
export const withinTheDay = (rule: PaymentRule): PaymentRule =>
  stillOwed.has(rule.id) ? rule : unless(endsOnTheNextDay, rule);
