import { expect, test } from 'vitest';
import type { StoredAssignment } from '#content/course/stored-assignment.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { attempt, submission } from '#content/testing/work-items.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { dayMs } from '#contract/time-units.ts';
import type { OwnCourse } from '#domain/work/access/own-courses.ts';
import type { CalendarEntry } from './calendar.ts';
import { courseProgress } from './course-progress.ts';
import { someCourse } from './testing/some-course.ts';

const nowMs = Date.UTC(2030, 0, 1);
const wall = (days: number) => wallAt(nowMs + days * dayMs, 'UTC');
const passOf = (kata: string, days: number) =>
  submission(attempt(kata, 'practice'), { at: new Date(nowMs + days * dayMs) });

const none = { isSet: false };
const empty = { 'logical-clocks': none, 'raft-election': none, 'idempotent-payments': none, 'outage-postmortem': none };
const courseOf = (assignments: Record<string, Partial<StoredAssignment>>, name = 'Spring') =>
  someCourse({ ...empty, ...assignments }, { name });
const week = (title: string, due: number) => ({
  title,
  timed: false,
  opens: wall(due - 6),
  due: wall(due),
  closes: wall(due + 7),
});
const exam = (title: string, day: number) => ({
  title,
  supervised: true,
  examMinutes: 60,
  opens: wall(day),
  due: wall(day + 1),
});

function read(courses: OwnCourse[], work: WorkItem[] = []) {
  const words = (entries: readonly CalendarEntry[]) =>
    entries.map(({ grade, date }) => `${grade.title} ${date?.kind ?? ''}`.trim());
  return courseProgress(courses, { work, attempts: [] }, nowMs).calendars.map(({ next, later, past }) => ({
    next: words(next),
    later: words(later),
    past: words(past),
  }));
}

const term = courseOf({
  'logical-clocks': week('Week 10', 24),
  'raft-election': week('Week 7', 3),
  'raft-log': week('Week 8', 10),
  paxos: week('Week 2', -32),
  'map-reduce': week('Week 6', -4),
  'quorum-register': week('Week 1', -39),
  'lease-lock': exam('Midterm', -9),
  'causal-broadcast': exam('Final', 12),
});

test('the calendar sorts a term by date, not by kata', () => {
  expect(read([term], [passOf('quorum-register', -40)])).toEqual([
    {
      next: ['Week 6 late', 'Week 7 due'],
      later: ['Week 8 opens', 'Final', 'Week 10 opens'],
      past: ['Week 1 was-due', 'Week 2 closed', 'Midterm'],
    },
  ]);
});

test('finished work gives way to the next week’s, and keeps its date', () => {
  const [{ next, later, past }] = read([term], [passOf('map-reduce', -1), passOf('raft-election', -1)]) as [
    ReturnType<typeof read>[0],
  ];
  expect([next, later[0], past.at(-1)]).toEqual([['Week 8 opens'], 'Week 7 due', 'Week 6 submitted-late']);
});

test('an open exam is next, and homework without a date comes last', () => {
  const course = courseOf({
    'logical-clocks': { title: 'Any time' },
    paxos: exam('Quiz', -0.5),
    'raft-log': { title: 'Project', closes: wall(5) },
  });
  expect(read([course])).toEqual([{ next: ['Quiz', 'Project due'], later: ['Any time'], past: [] }]);
});

test('two cohorts stay apart, even on the same kata', () => {
  const courses = [courseOf({ paxos: week('Essay', 3) }), courseOf({ paxos: week('Drill', 5) }, 'Evening')];
  expect(read(courses).map(({ next }) => next)).toEqual([['Essay due'], ['Drill due']]);
});

test('the order of two exams on one day does not give their katas away', () => {
  const orders = [
    ['A', 'B'],
    ['B', 'A'],
  ].map(([first, second]) => read([courseOf({ 'raft-log': exam(first!, 3), paxos: exam(second!, 3) })]));
  expect(orders[0]).toEqual(orders[1]);
});

test('the order of homework on one day does not give an exam’s kata away', () => {
  const slugs = ['logical-clocks', 'raft-election', 'paxos'];
  for (const examined of slugs) {
    const homework = slugs.map((slug) => [slug === examined ? `${slug}--2` : slug, week(slug, 3)]);
    const course = courseOf({ [examined]: exam('Final', 9), ...Object.fromEntries(homework) });
    expect(read([course])[0]!.next).toEqual(slugs.map((slug) => `${slug} due`));
  }
});
