/** The prompt's three rules. Each returns a sentence that cites the events behind it, or null if the rule holds. */
import { at, finding, vectorText } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { type Observed, same, sum } from './play.ts';

/** Later wrong counts may only be consequences, so the rules blame the first. */
const firstWrongCounts = ({ events }: Observed) =>
  events.find(({ state, ledger }) => ledger && !same(state.counts, ledger.counts));

export const countsTrackIncrements = defineRule<Observed>({
  id: 'counts-track-increments',
  title: 'Between merges, only increments change the counts',
  headline: 'The counts do not match the increments',
  explanation: 'Each entry has a single writer, so concurrent increments never overwrite each other.',
  source: 'The task, rule 1',
  check(observed) {
    const event = firstWrongCounts(observed);
    if (!event?.ledger || event.kind === 'receive') return null;
    return finding`Node ${event.node} reported ${vectorText(event.state.counts)} ${at(event.at)}, but its increments and merges add up to ${vectorText(event.ledger.counts)}.`;
  },
});

export const mergeTakesMaximum = defineRule<Observed>({
  id: 'merge-takes-maximum',
  title: 'A merge keeps the larger value of each entry',
  headline: 'A merge gave the wrong counts',
  explanation: 'The maximum is the same however often, and in whatever order, messages arrive.',
  source: 'The task, rule 2',
  // Without this, a verdict would call the rule held even if no merge was ever checked.
  reached: (observed) => !firstWrongCounts(observed) && observed.events.some(({ kind }) => kind === 'receive'),
  check(observed) {
    const event = firstWrongCounts(observed);
    if (!event?.ledger || event.kind !== 'receive') return null;
    return finding`Node ${event.node} merged ${vectorText(event.message!.body)} ${at(event.at)} and reported ${vectorText(event.state.counts)} instead of ${vectorText(event.ledger.counts)}.`;
  },
});

export const valueIsSum = defineRule<Observed>({
  id: 'value-is-sum',
  title: 'The value is the sum of the counts',
  headline: 'The value is not the sum',
  explanation: 'Every increment belongs to exactly one entry, so the sum counts it exactly once.',
  source: 'The task, rule 3',
  check({ events }) {
    const event = events.find(({ state }) => state.value !== sum(state.counts));
    if (!event) return null;
    return finding`Node ${event.node} reported the value ${event.state.value} ${at(event.at)}, but its counts add up to ${sum(event.state.counts)}.`;
  },
});
