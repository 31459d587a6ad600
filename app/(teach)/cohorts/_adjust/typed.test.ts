import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { AssignmentChoice, LearnerChoice } from '#server/summaries/adjustment/select-choices.ts';
import { blank, faultOf, lossWords, requestOf, type Typed } from './typed.ts';

const raft: AssignmentChoice = { id: 'raft', title: 'Raft', points: 20, supervised: false, batches: [] };
const learner = (points: number | null): LearnerChoice => ({
  id: randomUUID(),
  name: 'Ada',
  email: 'ada@example.test',
  studentId: null,
  section: null,
  left: false,
  grades: { raft: { points, adjusted: false, mark: '' } },
});
const request = (typed: Partial<Typed>) =>
  requestOf(randomUUID(), { ...blank, reason: 'Ill.', ...typed }, raft, [learner(0)]);

test.each<[Partial<Typed>, string | undefined]>([
  [{ points: '20' }, undefined],
  [{ points: '20,01' }, 'points'],
  [{}, 'points'],
  [{ points: '5', reason: ' ' }, 'reason'],
])('for %j, the field at fault is %s', (typed, field) => expect(faultOf(request(typed), raft)?.field).toBe(field));

test('the dialog counts the learners who would lose points', () => {
  const words = (points: string) => lossWords({ ...blank, points }, raft, [learner(20), learner(7.5), learner(null)]);
  expect([words(''), words('20')]).toEqual(['', '']);
  expect(words('0')).toBe('This lowers the points of 2 learners.');
  expect(words('7,5')).toBe('This lowers the points of 1 learner.');
});
