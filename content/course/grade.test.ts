import { expect, test } from 'vitest';
import type { ReviewState, WorkItem } from '../standing/work.ts';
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
} from '../testing/work-items.ts';
import { gradeIn } from '../testing/grade-in.ts';

const kata = 'idempotent-payments';
const sitting = attempt(kata, 'timed');
const work = [submission(sitting), argument(sitting)];
const [explainedAt, dueMs] = [into(sitting, 40), into(sitting, 60).getTime()];

const gradeFor = (work: WorkItem[], set = kata, datesOnly = false) =>
  gradeIn(set, work, { points: 30, dueMs, datesOnly, nowMs: into(sitting, 600).getTime() });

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

test('a missing explanation makes nobody late in a cohort that had only dates at the upgrade', () => {
  expect(gradeFor(work, kata, true)).toMatchObject({ state: 'no-sentence', points: 0, lateness: 'not-late' });
});

test('a kata is in review only if a review could earn its points', () => {
  const outage = 'outage-postmortem';
  const analysed = (incident: string, review: ReviewState, mode: 'timed' | 'practice' = 'timed') =>
    analysis(attempt(outage, mode, { incident }), { review });
  const stateWith = (sentence: ReviewState, ...analyses: WorkItem[]) =>
    gradeFor([explanation(outage, { review: sentence }), analysed('a', accepted), ...analyses], outage).state;
  expect(stateWith(accepted, analysed('b', returned), analysed('c', waiting))).toBe('in-review');
  expect(stateWith(accepted, analysed('b', returned), analysed('c', waiting, 'practice'))).toBe('returned');
  expect(stateWith(accepted, analysed('b', returned), analysed('a', waiting))).toBe('returned');
  expect(stateWith(returned, analysed('b', accepted), analysed('c', waiting))).toBe('returned');
  expect(stateWith(waiting, analysed('b', returned))).toBe('returned');
});
