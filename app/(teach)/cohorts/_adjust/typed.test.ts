import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { usualTerms } from '#content/course/course.ts';
import type { KataChoice, LearnerChoice } from '#server/summaries/adjustment/select-choices.ts';
import { blank, faultOf, lossWords, requestOf, type Typed } from './typed.ts';

const kata: KataChoice = {
  ...usualTerms,
  kata: 'raft',
  title: 'Raft',
  points: 20,
  due: '2027-02-12T17:00',
  batches: [],
};
const learner = (points: number | null, due = kata.due): LearnerChoice => ({
  id: randomUUID(),
  name: 'Ada',
  email: 'ada@example.test',
  studentId: null,
  section: null,
  left: false,
  katas: { raft: { points, due, adjusted: false, mark: '' } },
});
const request = (typed: Partial<Typed>, set = kata) =>
  requestOf(randomUUID(), { ...blank, reason: 'Ill.', ...typed }, set, [learner(0)]);

test('a day alone keeps the course’s time, or else ends at midnight', () => {
  expect(request({ day: '2027-02-15' }).due).toBe('2027-02-15T17:00');
  expect(request({ day: '2027-02-15' }, { ...kata, due: null }).due).toBe('2027-02-15T23:59');
  expect(request({ day: '2027-02-15', time: '09:00' }).due).toBe('2027-02-15T09:00');
});

test.each<[Partial<Typed>, string | undefined]>([
  [{ points: '20' }, undefined],
  [{ points: '20,01' }, 'points'],
  [{}, 'points'],
  [{ points: '5', time: '09:00' }, 'due'],
  [{ day: '2027-02-15', time: '' }, 'due'],
  [{ points: '5', reason: ' ' }, 'reason'],
])('for %j, the field at fault is %s', (typed, field) => expect(faultOf(request(typed), kata)?.field).toBe(field));

test('the dialog counts the learners who would lose points or time', () => {
  const chosen = [learner(20), learner(7.5), learner(null, '2027-03-01T12:00')];
  const words = (typed: Partial<Typed>) => lossWords({ ...blank, ...typed }, kata, chosen);
  expect(words({})).toBe('');
  expect(words({ points: '20', day: '2027-03-02' })).toBe('');
  expect(words({ points: '0' })).toBe('This lowers the points of 2 learners.');
  expect(words({ points: '7,5', day: '2027-02-15' })).toBe(
    'This lowers the points of 1 learner, and gives 1 learner an earlier due time.',
  );
});
