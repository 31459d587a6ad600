import { expect, it } from 'vitest';
import { dayMs } from '#contract/time-units.ts';
import { hiddenGrade, type Grade } from './grade.ts';
import { farBehind } from './behind.ts';

const nowMs = 9 * dayMs;
const blank = hiddenGrade({ assignment: 'raft-election', kata: 'raft-election', title: 'Raft', outOf: 50 });
const homework = (points: number, over: Partial<Grade> = {}): Grade => ({ ...blank, dueMs: dayMs, points, ...over });
const missed: Grade = {
  ...blank,
  outOf: 40,
  exam: { state: 'missed', sitting: null, attempt: null, submission: null },
};

/** Of a learner whose two classmates have these points out of 50. */
function sentenceFor(grades: Grade[], classmates = 50): string | undefined {
  const all = [grades, [homework(classmates)], [homework(classmates)]];
  return farBehind(new Map(all.map((own, index) => [`${index}`, { grades: own }])), nowMs).get('0');
}

it('a learner is far behind with overdue homework and a missed exam, whatever is still to come', () => {
  expect(sentenceFor([homework(0), missed, homework(50, { dueMs: nowMs + dayMs })])).toBe('0 of 90 points so far.');
});

it('a learner with half of the points is not far behind', () => {
  expect([24, 25].map((points) => sentenceFor([homework(points)]))).toEqual(['24 of 50 points so far.', undefined]);
});

it('nobody is far behind in a class that has few points itself', () => {
  expect([12, 13].map((median) => sentenceFor([homework(0)], median))).toEqual([undefined, '0 of 50 points so far.']);
});

it.each<[string, Grade]>([
  ['has no date', homework(0, { dueMs: null })],
  ['is excused', homework(0, { excused: true })],
  ['awaits a review', homework(0, { state: 'in-review' })],
  ['awaits a verdict', homework(0, { pending: 'verdict' })],
  ['is an exam that they can still sit', { ...missed, pending: 'window' }],
])('a learner is not behind with work that %s', (_, grade) => {
  expect(sentenceFor([grade])).toBeUndefined();
});
