import { expect, test } from 'vitest';
import type { WallDates } from '#content/course/course.ts';
import { applyingDates, faultIn } from './other-dates.ts';

const homework = { supervised: false, earlier: null };
const earlier = { supervised: false, earlier: { locked: false, datesOnly: false } };
const exam = { supervised: true, earlier: null };
const day = (number: number) => `2027-02-${number}T12:00`;
const only = (dates: Partial<WallDates>) => ({ opens: null, due: null, closes: null, sitting: 1, ...dates });
const usual = { opens: day(10), due: day(15), closes: day(20) };

test.each([{ due: day(25) }, { opens: day(22), due: day(25) }, { closes: day(15) }, { opens: day(14) }])(
  'homework takes the other dates %j',
  (dates) => expect(faultIn(only(dates), usual, homework)).toBeNull(),
);

test.each([
  [{}, 'at least one'],
  [{ opens: day(15) }, 'due after it opens'],
  [{ due: day(10) }, 'due after it opens'],
  [{ closes: day(14) }, 'close before it is due'],
  [{ due: day(25), closes: day(24) }, 'close before it is due'],
])('homework refuses the other dates %j', (dates, words) =>
  expect(faultIn(only(dates), usual, homework)).toContain(words),
);

test('an exam needs both ends, and the earlier rules take only a due time', () => {
  expect(faultIn(only({ closes: day(25) }), usual, exam)).toContain('an opening and a close');
  expect(faultIn(only({ closes: day(25) }), usual, earlier)).toContain('only its due time');
  expect(faultIn(only({ due: day(25) }), usual, earlier)).toBeNull();
});

test('homework takes each date from the first window that has it, and an exam takes one whole window', () => {
  const whole = only({ opens: day(11), closes: day(12) });
  const windows = [only({ due: day(25), closes: day(26) }), whole];
  expect(applyingDates(windows, homework)).toEqual(only({ opens: day(11), due: day(25), closes: day(26) }));
  expect(applyingDates(windows, exam)).toEqual(whole);
  expect(applyingDates([whole], earlier)).toBeNull();
});
