import { beforeAll, expect, it, vi } from 'vitest';
import { failedWith } from '#contract/testing/verdicts.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { holding, someExamTerm } from '#server/summaries/gradebook/testing/exam-term.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import ResultsPage, { generateMetadata } from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const homework = `${kata}--2`;
let term: Awaited<ReturnType<typeof someExamTerm>>;
let ben: Actor;
let deciding: string;

const breaking = (rule: string, held = 0) => ({ ...holding(held), violations: failedWith([], [rule]).violations });

const attemptAt = (learner: Actor, minute: number, over: object = {}) =>
  pastAttempt(learner, {
    kata,
    startedAt: examMinute(minute),
    deadlineAt: examMinute(minute + 20),
    endedAt: examMinute(minute + 15),
    ...over,
  });

const read = (assignment: string, reader = term.instructor, minute = 500) =>
  withClock(examMinute(minute), () => readPage(ResultsPage, reader, { params: { id: term.cohortId, assignment } }));

async function titleOf(assignment: string, reader = term.instructor, minute = 500): Promise<string> {
  const title = async (props: Parameters<typeof generateMetadata>[0]) =>
    (await generateMetadata(props)).title as string;
  const params = { id: term.cohortId, assignment };
  return (await withClock(examMinute(minute), () => readPage(title, reader, { params }))).text;
}

// The homework is on the exam's kata. It opens two hours before the exam, and closes four hours after its start.
beforeAll(async () => {
  term = await someExamTerm();
  const window = { opens: '2026-03-01T08:00', closes: '2026-03-01T14:00' };
  await database().assignment.create({
    data: { cohortId: term.cohortId, kata, number: 2, title: 'Drill', points: 10, ...window },
  });
  const ada = await term.member('Ada');
  await judged(await attemptAt(ada, -100), 5, pass);
  await judged(await term.sit(ada), 10, pass);
  ben = await term.member('Ben');
  const drill = await attemptAt(ben, -100);
  await judged(drill, 5, breaking('earlier'));
  deciding = await judged(drill, 6, breaking('of-homework'));
  await judged(drill, 25, breaking('in-overtime'));
  await judged(await attemptAt(ben, -50, untimed), 5, breaking('in-practice'));
  const sitting = await term.sit(ben);
  await judged(sitting, 10, breaking('cheap', 3));
  await judged(sitting, 12, breaking('after-the-best', 1));
  const cy = await term.member('Cy');
  await judged(await attemptAt(cy, -200), 5, pass);
  await judged(await term.sit(cy), 10, breaking('costly', 1));
  await judged(await term.sit(await term.member('Di', { sharesSince: null })), 10, breaking('costly', 2));
  await judged(await attemptAt(await term.member('Ed'), 300), 5, breaking('after-the-close'));
});

it('an instructor sees an exam’s median, and its mistakes with the costliest first', async () => {
  const page = await read(kata);
  expect(page.facts()).toEqual({ Median: '20 of 40', Counted: '4', Absent: '1' });
  expect(page.each('h3')).toEqual(['Costly', 'Absent', 'Cheap']);
  expect(page.text).toContain('Costly 2 learners, 56 points lost Cy 8 Di 16 Adjust');
  expect(page.text).toContain('24 to under 28 points: 1 learner');
  expect(page.targetsOf('Ben')).toEqual([`/cohorts/${term.cohortId}/exams/${kata}/${ben.id}`]);
  expect(page.targetsOf('Cheap')).toEqual([`/cohorts/${term.cohortId}/rules/${kata}/cheap`]);
});

it('homework blames the last submission that could have earned points', async () => {
  const page = await read(homework);
  expect(page.facts()).toEqual({ Median: '0 of 10', Counted: '4', Overdue: '3', 'Not shared': '1' });
  expect(page.each('h3')).toEqual(['Of homework', 'Started before it opened', 'No judged submission in time']);
  expect(page.targetsOf('Ben')).toEqual([`/submissions/${deciding}`]);
  expect(page.targetsOf('Edit')).toEqual([`/cohorts/${term.cohortId}/course?edit=${homework}`]);
  expect(page.text).not.toMatch(/Costly|Cheap|Exam room/);
});

it('the tab names the assignment, but only to those who may see its results', async () => {
  expect(await titleOf(homework)).toMatch(/^Drill · Results · \w/);
  expect(await titleOf(`${kata}--3`)).toBe('Page not found');
  expect(await titleOf(homework, (await someExamTerm()).instructor)).toBe('Page not found');
  await expect(titleOf(homework, ben)).rejects.toThrow('404');
});

it('the board gives both assignments of a kata a column, and says who is far behind', async () => {
  const { columns, rows } = (await withClock(examMinute(500), () =>
    selectOptionalBoard(term.instructor, term.cohortId),
  ))!;
  expect(columns.slice(0, 2).map(({ id, title }) => `${id} ${title}`)).toEqual([`${kata} Redis`, `${homework} Drill`]);
  expect(rows.map(({ work }) => work!.behind)).toEqual([null, null, null, null, '0 of 50 points so far.']);
});

it('an instructor whose own exam on the kata is due does not see its results', async () => {
  const { cohortId } = await someExamTerm();
  const colleague = await term.member('Flo', { role: 'instructor' });
  await database().membership.create({ data: { cohortId, accountId: colleague.id, role: 'learner' } });
  await storeExam(cohortId, { title: 'Midterm' });
  await expect(read(homework, colleague, 5)).rejects.toThrow('NEXT_REDIRECT');
  await expect(titleOf(homework, colleague, 5)).rejects.toThrow('NEXT_REDIRECT');
});
