import { expect, test } from 'vitest';
import { placeInLesson } from './use-lesson.ts';

const own = { attempt: 'ours', language: 'python', summary: null } as const;
const failed = (passed: number) => ({ ...own, outcome: 'failed' as const, steps: { passed, of: 6 } });
const pass = { ...own, outcome: 'passed' } as const;
const after = (...rows: Parameters<typeof placeInLesson>[0]) => Object.values(placeInLesson(rows, 'python', 6));

test('the task follows the newest verdict that ran the steps', () => {
  expect(after()).toEqual([0, null]);
  expect(after({ ...own, outcome: null }, { ...own, outcome: 'rejected' }, failed(4), failed(2))).toEqual([4, null]);
  expect(after(pass, failed(4))).toEqual([6, null]);
});

test('a step that breaks again joins the current one', () => {
  expect(after(failed(2), failed(1), failed(4))).toEqual([4, 2]);
  expect(after(failed(2), pass, failed(4))).toEqual([2, null]);
});

test('a learner who starts over leaves their earlier steps behind', () => {
  const restart = { ...failed(1), isRestart: true };
  expect(after(restart, failed(4))).toEqual([1, null]);
  expect(after(failed(1), failed(2), restart, failed(4))).toEqual([2, 1]);
});

test('a new attempt goes on where its code left off', () => {
  expect(after({ ...failed(3), attempt: 'earlier' })).toEqual([3, null]);
  expect(after(failed(1), { ...failed(3), attempt: 'earlier' })).toEqual([1, null]);
  expect(after({ ...pass, attempt: 'earlier' }, failed(3))).toEqual([6, null]);
  expect(after({ ...own, attempt: 'timed', outcome: 'failed' }, pass)).toEqual([0, null]);
  expect(after({ ...pass, attempt: 'earlier', summary: '`Process` only' })).toEqual([0, null]);
});

test('another language starts at the first step', () => {
  expect(after({ ...failed(3), language: 'go' })).toEqual([0, null]);
});
