import { expect, test } from 'vitest';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { introduction } from './introduction.ts';
import { dailyStories, newPerDay, newToday, nextReturn, nextStories, type SpottingAnswer } from './next-stories.ts';

const start = Date.UTC(2026, 10, 23, 9);
const [first, second, third] = introduction as [string, string, string];

const answer = (story: string, right: boolean, minutes = 0): SpottingAnswer => ({
  story,
  right,
  answeredAt: start + minutes * minuteMs,
});
const ids = (answers: SpottingAnswer[], now: number) => nextStories(answers, now).map(({ id }) => id);

test('a new learner gets every story as new, in order of introduction', () => {
  const next = nextStories([], start);
  expect(next.map(({ id }) => id)).toEqual(introduction);
  expect(new Set(next.map(({ kind }) => kind))).toEqual(new Set(['new']));
  expect(nextReturn([], start)).toBeUndefined();
});

test('a story answered correctly stays away for days', () => {
  const answers = [answer(first, true)];
  expect(ids(answers, start)).toEqual(introduction.slice(1));
  expect(ids(answers, start + dayMs)).not.toContain(first);
  const back = nextReturn(answers, start);
  expect(back).toBe(start + 2 * dayMs);
  expect(ids(answers, start + 2 * dayMs)[0]).toBe(first);
});

test('a miss comes back after ten minutes, before anything new', () => {
  const answers = [answer(first, false)];
  expect(ids(answers, start + 10 * minuteMs - 1)[0]).toBe(second);
  expect(nextReturn(answers, start)).toBe(start + 10 * minuteMs);
  expect(nextStories(answers, start + 10 * minuteMs)[0]).toEqual({
    kind: 'due',
    id: first,
    dueAt: start + 10 * minuteMs,
  });
});

test('a missed story comes back until the learner gets it right', () => {
  const answers = [answer(first, false), answer(first, false, 10), answer(first, false, 20)];
  expect(ids(answers, start + 30 * minuteMs)[0]).toBe(first);
  expect(ids([...answers, answer(first, true, 30)], start + 60 * minuteMs)).not.toContain(first);
});

test('a story that was once missed comes back sooner than one that never was', () => {
  const returnOf = (answers: SpottingAnswer[]) => (nextReturn(answers, start) ?? Number.NaN) - start;
  const easy = returnOf([answer(first, true)]);
  const mended = returnOf([answer(first, false), answer(first, true, 10)]);
  expect(mended).toBeLessThan(easy);
});

test('the most overdue story is asked first', () => {
  const answers = [answer(second, false, 0), answer(first, false, 3), answer(third, false, 1)];
  expect(ids(answers, start + dayMs).slice(0, 3)).toEqual([second, third, first]);
});

test('stories due at the same moment come in order of introduction', () => {
  const answers = [answer(third, false), answer(first, false), answer(second, false)];
  expect(ids(answers, start + dayMs).slice(0, 3)).toEqual([first, second, third]);
});

test('the drill asks nothing if every story is known and none is due', () => {
  const answers = introduction.map((id, index) => answer(id, true, index));
  expect(nextStories(answers, start + 60 * minuteMs)).toEqual([]);
  expect(nextReturn(answers, start + 60 * minuteMs)).toBe(start + 2 * dayMs);
});

test('the same answers give the same list, in any order', () => {
  const answers = introduction.flatMap((id, index) => [
    answer(id, index % 3 === 0, index),
    answer(id, index % 2 === 0, 60 + index),
  ]);
  const now = start + 5 * dayMs;
  expect(nextStories([...answers].reverse(), now)).toEqual(nextStories(answers, now));
});

test('an answer to a removed story changes nothing', () => {
  expect(nextStories([answer('withdrawn', false)], start + dayMs)).toEqual(nextStories([], start));
  expect(nextReturn([answer('withdrawn', false)], start)).toBeUndefined();
});

/** Correct first answers to `count` stories, one a minute. */
const met = (count: number) => introduction.slice(0, count).map((id, index) => answer(id, true, index));

test('a day has eight new stories, and the ninth waits until the first is a day old', () => {
  expect(dailyStories([], start).map(({ id }) => id)).toEqual(introduction.slice(0, newPerDay));
  const answers = met(newPerDay);
  const now = start + 60 * minuteMs;
  expect(dailyStories(answers.slice(0, -1), now)).toEqual([{ kind: 'new', id: introduction[newPerDay - 1] }]);
  expect(dailyStories(answers, now)).toEqual([]);
  expect(newToday(answers, now)).toEqual({ left: 0, moreAt: start + dayMs });
  expect(dailyStories(answers, start + dayMs - 1)).toEqual([]);
  expect(dailyStories(answers, start + dayMs)).toEqual([{ kind: 'new', id: introduction[newPerDay] }]);
});

test('due stories are asked however many new ones there were', () => {
  const missed = met(newPerDay).map((one) => ({ ...one, right: false }));
  const later = start + 60 * minuteMs;
  expect(dailyStories(missed, later)).toHaveLength(newPerDay);
  // A repetition never counts as a new story, on any day.
  const repeated = [...missed, ...missed.map((one) => ({ ...one, answeredAt: start + dayMs }))];
  expect(newToday(repeated, start + 2 * dayMs)).toEqual({ left: newPerDay });
});

test('extra new stories hold back others until the day’s count drops below the limit', () => {
  const answers = met(newPerDay + 3);
  const now = start + 60 * minuteMs;
  expect(newToday(answers, now)).toEqual({ left: 0, moreAt: start + 3 * minuteMs + dayMs });
  expect(newToday(answers, start + 3 * minuteMs + dayMs)).toEqual({ left: 1 });
});
