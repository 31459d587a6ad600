/** A sweep aims at more calls than most programs make. Once one trouble has missed, the others there would miss too. */
import type { Repeats } from '#grader/kit/scenario/scenario.ts';
import type { Schedule, Trouble } from '../../world/schedule.ts';
import type { Books } from '../books/book-entries.ts';

const missesToo = (missed: Trouble, other: Trouble): boolean =>
  other.nth >= missed.nth &&
  (['at', 'who', 'call', 'withinMs'] as const).every((field) => other[field] === missed[field]);

export const misses: Repeats<Schedule, Books> = {
  // A rival never starts if its trouble misses.
  keyOf: ({ troubles, ...rest }) => JSON.stringify([rest, troubles.flatMap(({ rival }) => rival ?? [])]),
  testFrom: ({ election: { untroubled = false, schedule } }) => ({
    isRepeatedBy: ({ troubles }) =>
      untroubled && troubles.every((other) => schedule.troubles.some((missed) => missesToo(missed, other))),
  }),
};
