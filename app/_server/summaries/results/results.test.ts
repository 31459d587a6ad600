import { expect, it } from 'vitest';
import { hiddenGrade, type Grade } from '#content/course/grade.ts';
import type { Deciding } from '#domain/work/standing/verdicts.ts';
import { costlyMistakes, pointDistribution } from './results.ts';

const blank = hiddenGrade({ assignment: 'raft-election', kata: 'raft-election', title: 'Raft', outOf: 25 });
const grade = (over: Partial<Grade>): Grade => ({ ...blank, missing: ['pass'], ...over });
const exam = { state: 'missed', sitting: null, attempt: null, submission: null } as const;

it('the distribution holds late and adjusted learners, but neither absent nor undecided ones', () => {
  const grades: Partial<Grade>[] = [
    { points: 25, lateness: 'late' },
    { points: 24.5 },
    { lateness: 'overdue' },
    { points: 10, exam, adjusted: 'yes' },
    { exam },
    { state: 'in-review' },
    { exam: { ...exam, state: 'running' }, pending: 'attempt' },
  ];
  const { bars, ...figures } = pointDistribution(grades.map(grade), 25);
  expect(figures).toEqual({ graded: 4, median: 17.25, late: 1, overdue: 1, absent: 1, undecided: 2 });
  expect(bars.map(({ from, learners }) => `${from}:${learners}`).join(' ')).toBe(
    '0:1 3:0 6:0 9:1 12:0 15:0 18:0 21:0 24:1 25:1',
  );
});

it('an assignment without points or learners has one empty bar', () => {
  expect(pointDistribution([], 0)).toMatchObject({ bars: [{ from: 0, learners: 0 }], median: null });
});

const broke: Deciding = { id: '', language: 'python', passed: false, rule: 'one-leader' };

it.each<[string, Partial<Grade>, Deciding?]>([
  ['one-leader', {}, broke],
  ['Absent', { exam, missing: [] }],
  ['Started before it opened', { outside: 'early' }, broke],
  ['Submitted after it closed', { outside: 'after-close' }, broke],
  ['Points lowered by an instructor', { state: 'met', missing: [], adjusted: 'yes' }],
  ['Only writing is missing', { missing: ['argument'] }, broke],
  ['Passed, but another pass is needed', { missing: ['from-memory'] }, broke],
  ['No judged submission in time', { exam: { ...exam, state: 'sat' }, missing: [] }],
  ['Unfinished, or stopped by an error', {}, { ...broke, rule: null }],
])('a learner falls under “%s”', (title, over, deciding?) => {
  const results = [{ id: 'ada', name: 'Ada', grade: grade(over), deciding }];
  expect(costlyMistakes(results, (_, rule) => rule)).toMatchObject([{ title, lost: 25 }]);
});
