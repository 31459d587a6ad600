import { describe, expect, test } from 'vitest';
import { catalogue, findKata } from '#content/catalogue.ts';
import { nextBestStep, stepForKata } from '#content/standing/next-best-step.ts';
import { requirementsOf } from '#content/standing/standard.ts';
import type { InstructorReview, WorkItem } from '#content/standing/work.ts';
import {
  accepted,
  analysis,
  argument,
  attempt,
  explanation,
  submission,
  waiting,
} from '#content/testing/work-items.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import type { OwnCourse } from '#domain/work/access/own-courses.ts';
import { courseProgress } from './course-progress.ts';
import { bestLanguages, languageWarnings } from './earning-languages.ts';
import { studyPlanOf } from './study-plan.ts';
import { someCourse } from './testing/some-course.ts';

const clocks = 'logical-clocks';
const raft = 'raft-election';
const etcd = 'election-on-etcd';
const payments = 'idempotent-payments';
const outage = 'outage-postmortem';
const unset = { isSet: false };
const others = { [clocks]: unset, [payments]: unset, [outage]: unset };

const pass = submission(attempt(raft, 'timed'));
const sentence = explanation(raft, { at: pass.at, review: waiting });
const done = [pass, { ...sentence, review: accepted }];
const daysOn = (days: number) => pass.at.getTime() + days * 86_400_000;
const wall = (days: number) => wallAt(daysOn(days), 'UTC');

const reviewIn = (cohort: string, outcome: InstructorReview['outcome']): InstructorReview => ({
  outcome,
  cohortIds: [cohort],
  at: pass.at,
  by: { kind: 'instructor', name: 'Ada' },
});

function see(courses: OwnCourse[], work: WorkItem[] = [], nowMs = daysOn(0)) {
  const course = courseProgress(courses, { work, attempts: [] }, nowMs);
  const { requirements, katas } = studyPlanOf(courses, course, work, catalogue);
  return { ...course, requirements, katas, step: nextBestStep(requirements, katas), date: course.dates[raft]?.kind };
}

test('a cohort with default settings requires the completion standard', () => {
  for (const work of [[], [pass], done])
    expect(see([someCourse()], work)).toMatchObject({
      calendars: [{ possible: 4 }],
      date: undefined,
      requirements: requirementsOf(work),
      katas: catalogue,
    });
});

describe('the next step', () => {
  test('late work goes before this week’s only if it closes sooner', () => {
    const firstWith = (closes: number) => {
      const late = { title: 'Week 6', due: wall(-4), closes: wall(closes) };
      const course = someCourse({ ...others, [raft]: late, [etcd]: { title: 'Week 7', due: wall(3) } });
      return see([course]).requirements[0]!.requirement.katas[0];
    };
    expect([2, 3].map(firstWith)).toEqual([raft, etcd]);
  });

  test('a variant that an earlier version only dated is never the next step', () => {
    const dated = see([someCourse({ [etcd]: { due: wall(1) } }, { datesOnly: true })]);
    expect(dated.requirements).toMatchObject(requirementsOf([]));
    expect([dated.step.kata, dated.dates[etcd]?.kind]).toEqual([clocks, 'due']);
    expect(see([someCourse({ [etcd]: { due: wall(1) } })]).step.kata).toBe(etcd);
  });

  test('a cohort from an earlier version requires a sequel that it dates', () => {
    expect(see([someCourse({ 'raft-log': { due: wall(1) } }, { datesOnly: true })]).step.kata).toBe('raft-log');
  });

  test('next steps cover the course’s katas, sentences and variants before the rest of the standard', () => {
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
    const python = someCourse(others, { name: 'Evening', languages: ['python'] });
    for (const courses of [[python], [someCourse(others), python]])
      expect(see(courses, done).step).toMatchObject({ kata: raft, text: expect.stringContaining('Only Python earns') });
  });

  test('a sentence that one cohort returned is the next step, although another accepted it', () => {
    const courses = [someCourse(), someCourse({}, { name: 'Evening' })];
    const reviews = [reviewIn('Evening', 'returned'), reviewIn('Spring', 'accepted')];
    const work = [pass, { ...sentence, review: accepted, reviews }];
    for (const both of [courses, courses.toReversed()])
      expect(see(both, work).step).toMatchObject({ kind: 'revise', href: `/explanations/${raft}` });
    expect(see([someCourse()], work).step.kind).toBe('begin');
  });

  test('an argument is the next step while the cohort’s return withholds its points', () => {
    const paid = submission(attempt(payments, 'timed'));
    const reviews = [reviewIn('Spring', 'returned')];
    const first = { ...argument(paid.attempt), reviews };
    const second = argument(paid.attempt, { at: new Date(first.at.getTime() + 86_400_000) });
    const stepAfter = (...texts: WorkItem[]) => see([someCourse()], [paid, ...texts]).step;
    expect(stepAfter(first)).toMatchObject({ kind: 'revise', href: `/writings/${first.id}` });
    expect(stepAfter(first, second).kind).toBe('explain');
    expect(stepAfter(first, { ...second, reviews }).href).toBe(`/writings/${second.id}`);
    expect(stepAfter({ ...first, reviews: [reviewIn('Evening', 'returned')] }).kind).toBe('explain');
  });

  test.each([raft, etcd])('the next step passes over %s once an instructor has set its points', (kata) => {
    const terms = { [kata]: { due: wall(1) } };
    const adjustments = [
      { id: 'a', assignment: kata, outOf: null, points: 0, due: null, reason: 'Copied', atMs: 0, fraction: 0 },
    ];
    expect(see([someCourse(terms)]).step.kata).toBe(kata);
    expect(see([someCourse(terms, { adjustments })]).step.kata).toBe(clocks);
  });

  test('the next step offers practice for no points, and the clock on the last day', () => {
    const stepIf = (days: number, points: number) => see([someCourse({ [raft]: { due: wall(days), points } })]).step;
    expect(stepIf(1.1, 20).text).toContain('but practice earns no points');
    expect(stepIf(0.9, 20).href).toBe(`/katas/${raft}?start=timed`);
    expect(stepIf(0.9, 0).text).toContain('Practice has no time limit.');
  });

  test('a requirement carries the due time of the points that still need a clock', () => {
    const dueMs = (work: WorkItem[]) =>
      see([someCourse({ [raft]: { due: wall(3) } })], work).requirements.flatMap((one) => one.dueMs ?? []);
    expect([dueMs([]), dueMs(done)]).toEqual([[daysOn(3)], []]);
  });

  test('a kata that is due today comes before overdue and untouched ones, even if it is partly done', () => {
    const course = someCourse({ [raft]: { due: wall(-3) }, [clocks]: { due: wall(0.5) } });
    expect(see([course]).step.href).toBe(`/katas/${clocks}?start=timed`);
    expect(see([course], [submission(attempt(clocks, 'timed'))]).step.href).toBe(`/katas/${clocks}?start=from-memory`);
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
  test('a due date also covers the explanation, unless an earlier version stored only dates', () => {
    const [plain, scored] = [true, false].map((datesOnly) => [someCourse({ [raft]: { due: wall(1) } }, { datesOnly })]);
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
  const missing = [[], [pass], [pass, sentence], done].map((work) => see([spring], work).grades[raft]![0]!.missing);
  expect(missing).toEqual([['pass', 'sentence'], ['sentence'], ['review'], []]);
  expect(see([spring, evening], done).calendars).toMatchObject([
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

describe('a window', () => {
  const drill = { title: 'Drill', points: 10, opens: wall(2), due: wall(5), closes: wall(7) };
  const during = {
    startedAt: new Date(daysOn(3)),
    deadlineAt: new Date(daysOn(3.04)),
    endedAt: new Date(daysOn(3.04)),
  };

  test('a repeater is led to a timed attempt once it opens, and earns the points without a new sentence', () => {
    const courses = [someCourse({ ...others, [raft]: drill })];
    expect(see(courses, done, daysOn(1))).toMatchObject({ date: 'opens', step: { kata: clocks } });
    expect(see(courses, done, daysOn(3))).toMatchObject({
      grades: { [raft]: [{ points: 0, outside: 'early', label: 'Drill' }] },
      step: { href: `/katas/${raft}?start=timed`, text: expect.stringContaining('before the opening') },
    });
    const again = see(courses, [pass, submission(attempt(raft, 'timed', during))], daysOn(4));
    expect(again).toMatchObject({ calendars: [{ earned: 10 }], step: { kind: 'explain', kata: raft } });
  });

  test('a repeater earns the points by analysing the same incidents again', () => {
    const analyses = (more = {}) =>
      ['one', 'two'].map((incident) => {
        const reviews = [reviewIn('Spring', 'accepted')];
        return analysis(attempt(outage, 'timed', { incident, ...more }), { incident, review: accepted, reviews });
      });
    const old = analyses({ startedAt: new Date(daysOn(0)), deadlineAt: new Date(daysOn(0.04)) });
    const courses = [someCourse({ [outage]: drill })];
    expect(see(courses, old, daysOn(3)).step.kata).toBe(outage);
    expect(see(courses, [...old, ...analyses(during)], daysOn(4)).grades[outage]).toMatchObject([{ points: 10 }]);
  });

  test('closed homework asks for no more work, and the kata’s next assignment takes its place', () => {
    const first = { ...others, [etcd]: drill, [raft]: unset };
    expect(see([someCourse(first)], [], daysOn(6))).toMatchObject({
      dates: { [etcd]: { kind: 'late', closes: { wall: drill.closes } } },
      step: { kata: etcd },
    });
    expect(see([someCourse(first)], [], daysOn(8))).toMatchObject({
      dates: { [etcd]: { kind: 'closed' } },
      step: { kata: clocks },
    });
    const both = someCourse({ ...first, [`${etcd}--2`]: { title: 'Again', opens: wall(9), due: wall(12) } });
    expect(see([both], [], daysOn(8)).dates[etcd]).toMatchObject({ kind: 'opens' });
  });
});
