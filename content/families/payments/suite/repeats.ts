/**
 * Two schedules give a handler the same execution if they differ only in troubles for calls that it never makes, or in
 * turns that put its calls in the same order. For a short handler, that is about two in five of the directed ones.
 * Skipping them has a price: a call that a handler makes only by chance meets fewer faults.
 */
import type { Repeats } from '#grader/kit/scenario/scenario.ts';
import { placeOf } from '../world/book-entries.ts';
import type { History } from '../world/history.ts';
import type { Run } from '../world/runs.ts';
import { type Schedule, targetOf, type Trouble } from '../world/schedule.ts';

export const repeats: Repeats<Schedule, History> = {
  keyOf: ({ troubles: _, turns: __, ...rest }) => JSON.stringify(rest),
  testFrom({ schedule, runs, decisions, isSecondTry }) {
    // The first try may have made other calls.
    if (isSecondTry) return { isRepeatedBy: () => false };
    const made = runs.map(callsPerPlace);
    const strikes = (trouble: Trouble): boolean =>
      !('nth' in trouble) || trouble.nth < (made[trouble.request]?.[targetOf(trouble)] ?? 0);
    const struck = schedule.troubles.filter(strikes);
    return {
      isRepeatedBy: ({ troubles, turns }) =>
        areSame(struck, troubles.filter(strikes)) && decisions.followFrom(schedule.turns, turns),
    };
  },
};

function callsPerPlace({ calls }: Run): Record<ReturnType<typeof placeOf>, number> {
  const counts = { store: 0, charge: 0, sleep: 0 };
  for (const call of calls) counts[placeOf(call)] += 1;
  return counts;
}

const areSame = (some: readonly Trouble[], others: readonly Trouble[]): boolean =>
  some.length === others.length && some.every((one, index) => isSame(one, others[index]!));

function isSame(one: Readonly<Record<string, unknown>>, other: Readonly<Record<string, unknown>>): boolean {
  const names = Object.keys(one);
  return names.length === Object.keys(other).length && names.every((name) => one[name] === other[name]);
}
