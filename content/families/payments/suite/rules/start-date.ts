/** Shrinking keeps a schedule's own date only if the failure needs it, so the learner should hear of it. */
import { finding } from '#grader/check/finding.ts';
import { because } from '../../world/phrases.ts';
import type { PaymentRule } from './order.ts';

/** Adds the date to the rule's findings, if the schedule has its own. */
export const withItsDate = (rule: PaymentRule): PaymentRule => ({
  ...rule,
  check(history) {
    const found = rule.check(history);
    const { startMs } = history.schedule;
    if (!found || startMs === undefined) return found;
    // oxlint-disable-next-line no-restricted-globals -- This formats the schedule's time, and reads no clock.
    const date = new Date(startMs).toISOString().slice(0, 10);
    return because(found, finding`The first request arrived on ${date}. Check whether your keys depend on the date.`);
  },
});
