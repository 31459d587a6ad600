import { describe, expect, test } from 'vitest';
import { catalogue, findKata } from '#content/catalogue.ts';
import { nextBestStep, stepForKata } from '#content/standing/next-best-step.ts';
import { requirementsOf } from '#content/standing/standard.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { accepted, attempt, explanation, submission, waiting } from '#content/testing/work-items.ts';
import { wallAt } from '#domain/cohort/moment-of.ts';
import { agendaOf } from './agenda.ts';
import { courseProgressOf } from './course-progress.ts';
import { bestLanguages, languageWarnings } from './earning-languages.ts';
import type { OwnCourse } from './own-course.ts';
import { someCourse } from './testing/some-course.ts';

const [clocks, raft, etcd] = ['logical-clocks', 'raft-election', 'election-on-etcd'];
const [payments, outage] = ['idempotent-payments', 'outage-postmortem'];
const unset = { isSet: false };
const others = { [clocks]: unset, [payments]: unset, [outage]: unset };

const pass = submission(attempt(raft, 'timed'));
const sentence = explanation(raft, { at: pass.at, review: waiting });
const done = [pass, { ...sentence, review: accepted }];
const daysOn = (days: number) => pass.at.getTime() + days * 86_400_000;
const wall = (days: number) => wallAt(daysOn(days), 'UTC');

function see(courses: OwnCourse[], work: WorkItem[] = [], nowMs = daysOn(0)) {
  const course = courseProgressOf(courses, work, nowMs);
  const { requirements, katas } = agendaOf(courses, course, work, catalogue);
  return { ...course, requirements, katas, step: nextBestStep(requirements, katas), date: course.dates[raft]?.kind };
}

test('a cohort with default settings requires the completion standard', () => {
  for (const work of [[], [pass], done])
    expect(see([someCourse()], work)).toMatchObject({
      ...{ tailored: false, scores: [], date: undefined },
      ...{ requirements: requirementsOf(work), katas: catalogue },
    });
});

describe('the next step', () => {
  test('a variant that only has a date is never the next step', () => {
    const dated = see([someCourse({ [etcd]: { due: wall(1) } })]);
    expect(dated.requirements).toEqual(requirementsOf([]));
    expect([dated.step.kata, dated.dates[etcd]?.kind]).toEqual([clocks, 'due']);
    expect(see([someCourse({ [etcd]: { due: wall(1), points: 5 } })]).step.kata).toBe(etcd);
  });

  test('next steps cover the set katas, sentences and variants before the rest of the standard', () => {
    const course = someCourse({ ...others, [raft]: { points: 20 }, [etcd]: {} });
    const journey = [[], [pass], [pass, sentence], [pass, sentence, submission(attempt(etcd, 'timed'))]];
    expect(journey.map((work) => see([course], work).step).map(({ kind, kata }) => [kind, kata])).toEqual([
      ['begin', raft],
      ['explain', raft],
      ['begin', etcd],
      ['begin', clocks],
    ]);
  });

  test('the next step asks again for a pass in a language that earns points, and says why', () => {
    const python = someCourse(others, { languages: ['python'] });
    for (const courses of [[python], [someCourse(others), python]])
      expect(see(courses, done).step).toMatchObject({ kata: raft, text: expect.stringContaining('Only Python earns') });
  });

  test('the next step is never a locked kata, and the learner waits once nothing else is left', () => {
    const lock = { opens: wall(7), locked: true };
    const one = see([someCourse({ [clocks]: lock })]);
    expect([one.step.kata, stepForKata(one.requirements, one.katas, clocks)]).toEqual([raft, null]);
    const all = someCourse({ [clocks]: lock, [payments]: lock, [outage]: lock });
    expect(see([all], [pass, sentence]).step.title).toBe('The remaining katas aren’t open yet');
    expect(see([all], [], daysOn(7)).step.kind).toBe('begin');
  });
});

describe('a due date', () => {
  test('a due date also covers the explanation, but only in a course with points', () => {
    const [plain, scored] = [1, 20].map((points) => [someCourse({ [raft]: { due: wall(1), points } })]);
    expect([see(plain!).date, see(plain!, [pass]).date]).toEqual(['due', undefined]);
    expect([see(scored!, [pass]).date, see(scored!, [pass, sentence]).date]).toEqual(['due', undefined]);
  });

  test('a due date makes a learner late only after its minute', () => {
    const course = someCourse({ [raft]: { due: '2027-02-12T23:59' } });
    const dates = ['2027-02-12T23:59:59Z', '2027-02-13T00:00Z'].map((at) => see([course], [], Date.parse(at)).date);
    expect(dates).toEqual(['due', 'late']);
  });

  test('finished work stays late until an instructor excuses it', () => {
    const terms = { [raft]: { due: wall(-1) } };
    expect(see([someCourse(terms)], done).date).toBe('submitted-late');
    expect(see([someCourse(terms, { excused: [raft] })], done).date).toBe('excused');
  });

  test('a due date has no effect on a kata that is not set', () => {
    expect(see([someCourse({ [raft]: { due: wall(-1), isSet: false } })]).dates).toEqual({});
  });
});

test('a learner sees what their points still need, per cohort', () => {
  const spring = someCourse({ ...others, [raft]: { points: 20 }, [etcd]: { points: 5 } });
  const evening = someCourse({ [raft]: { points: 7 } }, { name: 'Evening', languages: ['python'] });
  const states = [[], [pass], [pass, sentence], done].map((work) => see([spring], work).scores[0]!.katas[0]!.state);
  expect(states).toEqual(['open', 'unexplained', 'unaccepted', 'earned']);
  expect(see([spring, evening, someCourse()], done).scores).toMatchObject([
    { cohort: 'Spring', earned: 20, possible: 25 },
    { cohort: 'Evening', earned: 0, possible: 10 },
  ]);
});

test('a kata opens in a language that earns points in every cohort, and warns about the others', () => {
  const kata = findKata(raft)!;
  const spring = someCourse({}, { languages: ['typescript', 'python'] });
  const evening = someCourse({}, { name: 'Evening', languages: ['python'] });
  expect([bestLanguages([], kata), bestLanguages([spring, evening], kata)]).toEqual([kata.languages, ['python']]);
  expect(languageWarnings([spring], kata)).toEqual({
    javascript: 'JavaScript earns no points in your course. Use TypeScript or Python.',
    go: 'Go earns no points in your course. Use TypeScript or Python.',
  });
  expect(languageWarnings([spring, evening], kata).typescript).toContain('Evening');
  expect(languageWarnings([evening], findKata(etcd)!)).toEqual({});
});
