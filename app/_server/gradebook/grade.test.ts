import { expect, test } from 'vitest';
import { usualTerms } from '#content/course/course.ts';
import type { ReviewState, WorkItem } from '#content/standing/work.ts';
import {
  accepted,
  analysis,
  argument,
  attempt,
  explanation,
  into,
  returned,
  submission,
  waiting,
} from '#content/testing/work-items.ts';
import { gradesOf } from './grade.ts';

const kata = 'idempotent-payments';
const sitting = attempt(kata, 'timed');
const work = [submission(sitting), argument(sitting)];
const [explainedAt, dueMs] = [into(sitting, 40), into(sitting, 60).getTime()];

function gradeFor(work: WorkItem[], points = 30, set = kata) {
  const katas = [{ ...usualTerms, kata: set, points }];
  const course = { katas, languages: null, incidents: null, zone: 'UTC', dueOf: () => ({ dueMs, excused: false }) };
  return gradesOf('ada', work, course, into(sitting, 600).getTime())[0];
}

test('a grade says why its points are withheld', () => {
  const missing = { points: 0, metMs: null, submittedMs: null, lateness: 'overdue' };
  expect(gradeFor([])).toMatchObject({ ...missing, state: 'open' });
  expect(gradeFor([explanation(kata)])).toMatchObject({ ...missing, state: 'open' });
  expect(gradeFor(work)).toMatchObject({ ...missing, state: 'no-sentence' });
});

test('a review decides the points, but not when the work was submitted', () => {
  const submitted = { submittedMs: explainedAt.getTime(), lateness: 'not-late' };
  const sentence = explanation(kata, { at: explainedAt });
  expect(gradeFor([...work, sentence])).toMatchObject({ ...submitted, state: 'in-review', points: 0 });
  // The argument still waits, but counts without a review.
  expect(gradeFor([...work, { ...sentence, review: returned }])).toMatchObject({ ...submitted, state: 'returned' });
  expect(gradeFor([...work, { ...sentence, review: accepted }])).toMatchObject({ ...submitted, points: 30 });
});

test('a missing explanation makes nobody late until an instructor sets points', () => {
  expect(gradeFor(work, usualTerms.points)).toMatchObject({ state: 'no-sentence', points: 0, lateness: 'not-late' });
});

test('a kata is in review only if a review could earn its points', () => {
  const outage = 'outage-postmortem';
  const analysed = (incident: string, review: ReviewState, mode: 'timed' | 'practice' = 'timed') =>
    analysis(attempt(outage, mode, { incident }), { review });
  const stateWith = (sentence: ReviewState, ...analyses: WorkItem[]) =>
    gradeFor([explanation(outage, { review: sentence }), analysed('a', accepted), ...analyses], 30, outage)!.state;
  expect(stateWith(accepted, analysed('b', returned), analysed('c', waiting))).toBe('in-review');
  expect(stateWith(accepted, analysed('b', returned), analysed('c', waiting, 'practice'))).toBe('returned');
  expect(stateWith(accepted, analysed('b', returned), analysed('a', waiting))).toBe('returned');
  expect(stateWith(returned, analysed('b', accepted), analysed('c', waiting))).toBe('returned');
  expect(stateWith(waiting, analysed('b', returned))).toBe('returned');
});
