import { expect, test } from 'vitest';
import { questions } from '../katas/outage-postmortem/questions.ts';
import type { Mark } from '../prose/rubric.ts';
import type { InstructorReview, WorkItem } from '../standing/work.ts';
import { member } from '../testing/grade-in.ts';
import { afterDeadline, analysis, argument, attempt, into, submission } from '../testing/work-items.ts';
import { courseOf } from './course.ts';
import { gradesOf } from './grade.ts';
import { linesPerText } from './marked.ts';
import type { StoredAssignment } from './stored-assignment.ts';

const outage = 'outage-postmortem';

/** Of 20 points, with partial credit. */
function gradeOf(work: WorkItem[], terms: Partial<StoredAssignment> = {}, dueMs: number | null = null) {
  const { kata } = work[0]!;
  const row = {
    id: kata,
    kata,
    number: 1,
    isSet: true,
    title: 'Homework',
    points: 20,
    partial: true,
    timed: true,
    ...terms,
  };
  const stored = { languages: [], datesOnly: false, incidents: [], assignments: [row] };
  const course = courseOf(stored, 'UTC', () => ({ opensMs: null, dueMs, closesMs: null }));
  return gradesOf(work, course, member, Infinity).find((grade) => grade.kata === kata)!;
}

const all = (mark: Mark, over: Partial<InstructorReview> = {}): InstructorReview => ({
  outcome: 'accepted',
  cohortIds: [member.cohortId],
  at: new Date(1),
  by: { kind: 'instructor', name: '' },
  marks: Object.fromEntries([1, 2, 3, 4, 5, 6].map((line) => [`q${line}`, mark])),
  ...over,
});

const on = (incident: string, ...reviews: InstructorReview[]) =>
  analysis(attempt(outage, 'timed', { incident }), { reviews });

function argued(...reviews: InstructorReview[]): WorkItem[] {
  const timed = attempt('idempotent-payments', 'timed');
  return [submission(timed), argument(timed, { reviews })];
}

test('the grades know how many lines an analysis’s rubric has', () => {
  expect(questions.length).toBe(linesPerText);
});

test.each([
  ['two analyses with twelve lines met', [on('a', all('met')), on('b', all('met'))], 20],
  ['two analyses with twelve lines missing', [on('a', all('missing')), on('b', all('missing'))], 0],
  ['one analysis with six lines met', [on('a', all('met'))], 10],
  ['the best two of three analyses', [on('a', all('missing')), on('b', all('partly')), on('c', all('met'))], 15],
  ['two analyses of one incident', [on('a', all('partly')), on('a', all('met'))], 10],
  ['a pass whose argument misses every line', argued(all('missing')), 14],
  ['a pass whose argument half meets every line', argued(all('partly')), 17],
  ['a pass whose argument meets every line', argued(all('met')), 20],
])('a learner gets the marks for %s', (_, work, points) => {
  expect(gradeOf(work).points).toBe(points);
});

test('an unmarked text earns nothing yet, and the grade says that it waits', () => {
  expect(gradeOf(argued())).toMatchObject({ points: 14, state: 'in-review', missing: ['review'] });
  expect(gradeOf([on('a')])).toMatchObject({ points: 0, marked: { awaitsReview: true } });
  expect(gradeOf([on('a', all('met')), on('a')]).marked).not.toHaveProperty('awaitsReview');
});

test('practice and overtime earn no marks', () => {
  const timed = attempt(outage, 'timed', { incident: 'a' });
  const reviews = [all('met')];
  const practice = analysis(attempt(outage, 'practice', { incident: 'b' }), { reviews });
  expect(gradeOf([practice, analysis(timed, { reviews, at: afterDeadline(timed, 60_000) })]).points).toBe(0);
});

test('a return’s marks stand until the new version is marked', () => {
  const first = on('a', all('partly', { outcome: 'returned' }));
  const pointsAfter = (...reviews: InstructorReview[]) =>
    gradeOf([first, analysis(first.attempt!, { at: into(first.attempt!, 600), reviews })]).points;
  expect([pointsAfter(), pointsAfter(all('met')), pointsAfter(all('missing'))]).toEqual([5, 10, 0]);
  expect(pointsAfter(all('missing', { cohortIds: ['theirs'] }))).toBe(5);
});

test('another cohort’s marks count until this one has its own, but lower nothing', () => {
  const theirs = (mark: Mark) => all(mark, { cohortIds: ['theirs'] });
  expect(gradeOf([on('a', theirs('met'), theirs('missing'))]).points).toBe(10);
  expect(gradeOf([on('a', all('partly'), theirs('met'))]).points).toBe(5);
});

test('marks change nothing without partial credit, or in an assignment from before them', () => {
  expect(gradeOf([on('a', all('missing')), on('b', all('missing'))], { partial: false }).points).toBe(20);
  for (const work of [argued(), argued(all('missing'))]) expect(gradeOf(work, { beforeMarks: true }).points).toBe(20);
});

test('an argument counts only beside its own attempt’s code', () => {
  const [pass] = argued();
  const [, unbacked] = argued(all('met'));
  const failure = submission(unbacked!.attempt!, { outcome: 'failed', held: 6 });
  expect(gradeOf([unbacked!]).points).toBe(0);
  expect(gradeOf([pass!, unbacked!]).points).toBe(14);
  expect(gradeOf([pass!, unbacked!, failure]).points).toBe(18);
});

test('points are late if they rest on late work, but never because of a slow review', () => {
  const analyses = (mark: Mark) => [on(`${mark} 1`, all(mark)), on(`${mark} 2`, all(mark))];
  for (const workWith of [analyses, (mark: Mark) => argued(all(mark))]) {
    const timely = workWith('partly');
    const latenessWith = (mark: Mark) => gradeOf([...timely, ...workWith(mark)], {}, +timely.at(-1)!.at).lateness;
    expect([latenessWith('partly'), latenessWith('met')]).toEqual(['not-late', 'late']);
  }
  const waiting = on('a');
  expect(gradeOf([waiting], {}, +waiting.at).lateness).toBe('not-late');
});
