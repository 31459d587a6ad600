import { expect, it } from 'vitest';
import { extraMinutesOf, extraWords } from './extra-time.ts';

it('extra time rounds up to whole minutes for each kata', () => {
  const quarter = { percent: 25, minutes: 0 };
  expect([20, 30, 60].map((limit) => extraMinutesOf(quarter, limit))).toEqual([5, 8, 15]);
  expect(extraMinutesOf({ percent: 50, minutes: 10 }, 60)).toBe(40);
});

it('pages name only the parts of extra time that are not zero', () => {
  expect(extraWords({ percent: 25, minutes: 10 })).toBe('25% and 10 minutes');
  expect(extraWords({ percent: 0, minutes: 1 })).toBe('1 minute');
  expect(extraWords({ percent: 0, minutes: 0 })).toBeNull();
});
