import { expect, test } from 'vitest';
import { placeInLesson } from './use-lesson.ts';

const own = { attempt: 'ours', language: 'python', summary: null } as const;
const failed = (current: number, opensOnFailure = false) => ({
  ...own,
  outcome: 'failed' as const,
  lesson: { current, opensOnFailure },
});
const pass = { ...own, outcome: 'passed' } as const;
const after = (...rows: Parameters<typeof placeInLesson>[0]) => Object.values(placeInLesson(rows, 'python', 6));

test('the task follows the newest verdict that ran the steps', () => {
  expect(after()).toEqual([0, null]);
  expect(after({ ...own, outcome: null }, { ...own, outcome: 'rejected' }, failed(4), failed(2))).toEqual([4, null]);
  expect(after(pass, failed(4))).toEqual([6, null]);
});

test('a step opens on its failure until another verdict replaces that', () => {
  expect(after(failed(4, true))).toEqual([4, 'opening']);
  expect(after({ ...own, outcome: null }, failed(4, true))).toEqual([4, 'opening']);
  expect(after({ ...own, outcome: 'rejected' }, failed(4, true))).toEqual([4, null]);
  expect(after(failed(4), failed(4, true))).toEqual([4, null]);
});

test('a failure after a pass brings no step back', () => {
  expect(after(failed(6), pass)).toEqual([6, 'relapse']);
});

test('a new attempt goes on where its code left off', () => {
  expect(after({ ...failed(3), attempt: 'earlier' })).toEqual([3, null]);
  expect(after({ ...pass, attempt: 'earlier' }, failed(3))).toEqual([6, null]);
  expect(after({ ...own, attempt: 'timed', outcome: 'failed' }, pass)).toEqual([0, null]);
  expect(after({ ...pass, attempt: 'earlier', summary: '`Process` only' })).toEqual([0, null]);
});

test('another language starts at the first step', () => {
  expect(after({ ...failed(3), language: 'go' })).toEqual([0, null]);
});
