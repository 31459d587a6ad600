/** An exam's room, and the way to it from its cohort's page. */
import { randomUUID } from 'node:crypto';
import { beforeAll, expect, it, vi } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { readStages } from '#content/kata-files/read-stages.ts';
import { withClock } from '#domain/clock.ts';
import { checkNumber } from '#domain/work/exam/seats.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectLearnerSheet } from '#server/summaries/learner/sheet.ts';
import { selectOptionalRoom } from '#server/summaries/room/select-room.ts';
import { finished, report, someHall } from '#server/summaries/room/testing/hall.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass } from '#server/testing/stored-work.ts';
import RoomPage, { generateMetadata } from './[id]/exams/[assignment]/page.tsx';
import { clocksOn } from './[id]/learners/[account]/_learner/clocks.ts';
import CohortPage from './[id]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

let hall: Awaited<ReturnType<typeof someHall>>;
const spare = randomUUID();
const stages = (await readStages()).get(kata)!;

const readAt = (minute: number, page = RoomPage) =>
  withClock(examMinute(minute), () =>
    readPage(page, hall.instructor, { params: { id: hall.cohort, assignment: kata } }),
  );

beforeAll(async () => {
  hall = await someHall();
  const cohortId = hall.cohort;
  const ada = await hall.seat('Ada');
  await report(ada, 19.5);
  await judged(ada, 9, {
    ...failure,
    stages: stages.map((one, index) => ({ ...one, outcome: index ? 'broken' : 'held' })),
  });
  const ben = await hall.seat('Ben');
  await report(ben, 12);
  await report(ben, 20, spare);
  await judged(await storeSitting(await hall.join('Cy', { leftAt: examMinute(6) }), cohortId, finished), 4, pass);
  const di = await hall.seat('Di', finished);
  await judged(di, 4, pass, { state: 'queued', verdict: undefined });
  const rejoined = { cohortId, at: examMinute(0), aboutId: di.accountId, kind: 'learner-rejoined', detail: {} };
  await database().change.create({ data: rejoined });
  await hall.join('Ed', { joinedAt: examMinute(3), extraPercent: 50 });
  const { id: accountId } = await hall.join('Flo');
  const window = { cohortId, assignment: kata, accountId, opens: '2026-03-02T09:00', closes: '2026-03-02T10:00' };
  await database().otherWindow.create({ data: window });
  await hall.join('Gone', { leftAt: examMinute(-5) });
  const invitation = { cohortId, name: 'Hal', email: 'hal@example.test', code: spare, invitedAt: examMinute(-90) };
  await database().invitation.create({ data: invitation });
});

it('the room lists everybody, with those who need the instructor first', async () => {
  const page = await readAt(20);
  const lines = page.each('li').filter((line) => !/^Gradebook|as CSV$/.test(line));
  expect(lines.slice(0, 6)).toEqual(['1 Waiting', '1 Silent', '1 Writing', '2 Not started', '0 Absent', '2 Done']);
  expect(lines.slice(6)).toEqual([
    `Check number ${checkNumber(spare)} Ben Unknown browser First browser silent since 10:12 Admit`,
    'Ben Silent since 10:12 · No stage judged yet 10:00 left More time',
    `Ada Stage 2 of ${stages.length}: ${stages[1]!.title} 10:00 left More time`,
    'Ed Joined during the window (10:03) · 15 min of extra time Other dates',
    'Flo Window: Mon 2 Mar, 09:00 to 10:00 Other dates',
    'Di Rejoined during the window (10:00) · Finished 10:05 Being judged More time Allow a resit',
    'Cy Left the cohort · Finished 10:05 40 of 40 points More time',
  ]);
  expect(page.text).toMatch(/1 person on the roster must join, or be matched to a learner above: .Hal/);
  expect(page.targetsOf('Try it')).toEqual([`/katas/${kata}?exam=${hall.cohort}&assignment=${kata}`]);
});

it('a learner is absent once their own window closes, and done even if no worker has ended their attempt', async () => {
  expect((await readAt(74)).each('h2')).toEqual(['Not started 2', 'Done 4']);
  const page = await readAt(75);
  expect(page.each('h2')).toEqual(['Not started 1', 'Absent 1', 'Done 4']);
  expect(page.each('li')).toContain('Ada Time ran out 10:30 Being judged More time Allow a resit');
  expect(page.targetsOf('Mark')).toEqual([page.targetsOf('Ada')[0]]);
  expect((await readAt(24 * 60)).text).not.toContain('More time');
});

it('the cohort’s page leads to the room, and says that somebody waits', async () => {
  const page = await readAt(20, CohortPage);
  expect(page.text).toContain('Open until 11:00. 2 learners are writing. 1 is waiting to be admitted.');
  expect(page.targetsOf('Exam room')).toEqual([`/cohorts/${hall.cohort}/exams/${kata}`]);
});

it('another cohort’s page offers no minutes for the exam', async () => {
  const { cohort, instructor, join } = await someHall();
  await storeSitting(await join('Ada'), (await someHall()).cohort);
  const page = await withClock(examMinute(20), () => readPage(CohortPage, instructor, { params: { id: cohort } }));
  expect(page.text).toContain('another cohort’s exam');
  expect(page.each('button')).not.toContain('More time');
});

it('a learner’s page offers more time for their running exam, and for 12 hours after its end', async () => {
  const { cohort, instructor, seat } = await someHall();
  const ada = await seat('Ada');
  const ben = await seat('Ben', finished);
  const clocksAt = (minute: number, account: string) =>
    withClock(examMinute(minute), async () => {
      const sheet = await selectLearnerSheet(instructor, (await selectOptionalPlace(instructor, cohort, account))!);
      return clocksOn(sheet, examMinute(minute).getTime());
    });
  expect(await clocksAt(10, ada.accountId)).toMatchObject([{ kind: 'running', attempt: ada.id }]);
  expect(await clocksAt(10, ben.accountId)).toMatchObject([
    { kind: 'ended', attempt: ben.id, exam: kata, leftMs: 1_500_000 },
  ]);
  expect(await clocksAt(13 * 60, ben.accountId)).toEqual([]);
});

it('only an exam has a room, and only for its cohort’s managers', async () => {
  expect(await selectOptionalRoom(hall.instructor, hall.cohort, 'logical-clocks')).toBeNull();
  expect(await selectOptionalRoom((await someHall()).instructor, hall.cohort, kata)).toBeNull();
});

it('a final has a room of its own beside a midterm on its kata, and folds the kata away', async () => {
  const { cohort, instructor, seat, grantAt } = await someHall();
  const assignment = `${kata}--2`;
  await storeExam(cohort, { number: 2, title: 'Final' });
  await seat('Ada', finished);
  const ben = await seat('Ben', { assignment });
  expect((await grantAt(5, [ben])).kind).toBe('refused');
  const page = await withClock(examMinute(5), () =>
    readPage(RoomPage, instructor, { params: { id: cohort, assignment } }),
  );
  expect(page.each('h1')).toEqual(['Exam: Final']);
  expect(page.each('h2')).toEqual(['Silent 1', 'Not started 1']);
  expect(page.each('details')).toContain(`Show ${findKata(kata)!.title}`);
  expect(page.targetsOf('Results')).toEqual([`/cohorts/${cohort}/assignments/${assignment}`]);
});

it('the room’s tab names the exam and not its kata, and tells others nothing', async () => {
  const { cohort, instructor } = await someHall();
  await storeExam(cohort, { title: 'Final' });
  const { name } = await database().cohort.findUniqueOrThrow({ where: { id: cohort } });
  const titleFor = async (reader: Actor, assignment = kata) => {
    const Title = async (props: Parameters<typeof generateMetadata>[0]) =>
      (await generateMetadata(props)).title as string;
    return (await readPage(Title, reader, { params: { id: cohort, assignment } })).text;
  };
  expect(await titleFor(instructor)).toBe(`Final · Exam room · ${name}`);
  expect(await titleFor(instructor, 'logical-clocks')).toBe('Page not found');
  expect(await titleFor(hall.instructor)).toBe('Page not found');
});

it('more learners cost the room no more statements', async () => {
  const small = await someHall();
  await small.seat('Ada');
  const few = await statementsOf(() => selectOptionalRoom(small.instructor, small.cohort, kata));
  const many = await statementsOf(() => selectOptionalRoom(hall.instructor, hall.cohort, kata));
  expect(many.length).toBeLessThanOrEqual(few.length);
});
