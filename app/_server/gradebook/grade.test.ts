import { expect, test } from 'vitest';
import { usualTerms } from '../../../content/course/course.ts';
import type { StandingRecord } from '../../../content/standing/standing-record.ts';
import { accepted, argument, attempt, explanation } from '../../../content/testing/standing-records.ts';
import { into, returned, submission } from '../../../content/testing/standing-records.ts';
import { gradesOf } from './grade.ts';

const kata = 'idempotent-payments';
const sitting = attempt(kata, 'timed');
const work = [submission(sitting), argument(sitting)];
const [explainedAt, dueMs] = [into(sitting, 40), into(sitting, 60).getTime()];

function gradeFor(records: StandingRecord[], points = 30) {
  const katas = [{ ...usualTerms, kata, points }];
  const course = { katas, languages: null, incidents: null, zone: 'UTC', dueOf: () => ({ dueMs, excused: false }) };
  return gradesOf('ada', records, course, into(sitting, 600).getTime())[0];
}

test('a grade says what keeps the points back', () => {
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

test('a missing sentence makes nobody late until an instructor sets points', () => {
  expect(gradeFor(work, usualTerms.points)).toMatchObject({ state: 'no-sentence', points: 0, lateness: 'not-late' });
});
