/** What an exam closes between its window's opening and its start. @slow */
import { expect, it } from 'vitest';
import { judgedKatas } from '#content/catalogue.ts';
import { withClock } from '#domain/clock.ts';
import { canAsk } from '#domain/work/access/conversations.ts';
import { listHidings, selectDueExam } from '#domain/work/access/read-hidings.ts';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { exportOwnData } from '#server/summaries/own-data/download.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { selectKataTexts } from '../attempt/kata-texts.ts';
import { listUnread, selectDiscussion } from '../conversation/discussion.ts';
import { answerLevel } from '../level/requests.ts';
import { cohortOf, learnerIn, writtenBy } from '../review/testing/classroom.ts';
import { selectSolutionAccess } from '../solution/access.ts';
import { selectOptionalWriting } from '../writing/queries.ts';
import { everyWay, families, waysTo, workIn } from './testing/earlier-work.ts';

withServerDatabase();

/** Their second cohort sets every required kata, without dates. */
async function candidate(kata = examKata) {
  const cohortId = await cohortOf();
  await storeExam(cohortId, { kata });
  return { cohortId, learner: await learnerIn(cohortId, await cohortOf()) };
}

const inWindow = <T>(work: () => T): T => withClock(examMinute(5), work);
const katasOf = (rows: readonly { kata: string }[]): string[] => rows.map(({ kata }) => kata).toSorted();

async function closedAt(learner: Actor, minutes: number[]): Promise<number[]> {
  const due = await Promise.all(
    minutes.map((one) => withClock(examMinute(one), () => selectDueExam(asViewer(learner), examKata))),
  );
  return minutes.filter((_minute, index) => due[index]);
}

it.each(families)('a due exam on $exam closes its whole family, and no other kata', ({ exam, family }) =>
  inWindow(async () => {
    const { cohortId, learner } = await candidate(exam);
    const slugs = judgedKatas.map(({ slug }) => slug);
    for (const kata of slugs) {
      const work = await workIn(await pastAttempt(learner, { kata }));
      const comments = { create: { text: 'Look here.', createdAt: work.startedAt } };
      await database().conversation.create({
        data: { cohortId, submissionId: work.submission, line: 1, unreadSince: work.startedAt, comments },
      });
      const writing = await writtenBy(learner, { kata });
      const isClosed = family.includes(kata);
      expect(await waysTo(learner, work), kata).toEqual(isClosed ? [] : everyWay);
      const texts = await selectKataTexts(learner, kata);
      expect(texts.kind).toBe(isClosed ? 'hidden' : 'shown');
      if (isClosed) expect(texts.contracts).toEqual({});
      expect((await selectSolutionAccess(learner))(kata).kind).toBe(isClosed ? 'exam' : 'shown');
      expect((await selectDiscussion(learner, work.submission))!.conversations).toHaveLength(isClosed ? 0 : 1);
      if (isClosed) expect(await selectOptionalWriting(learner, writing)).toBeNull();
    }
    const open = slugs.filter((kata) => !family.includes(kata)).toSorted();
    expect(katasOf(await listAttempts(asViewer(learner), { limit: 99 }))).toEqual(open);
    expect(katasOf(await listWritings(asViewer(learner)))).toEqual(open);
    expect(katasOf(await listUnread(learner.id))).toEqual(open);
    expect(await canAsk(asViewer(learner))).toBe(true);
  }),
);

it('a due exam hides attempts that are still open, even one from memory', () =>
  inWindow(async () => {
    const { learner } = await candidate();
    for (const how of [
      { kata: examKata, ...untimed },
      { kata: 'idempotent-payments', mode: 'from_memory' },
    ] as const) {
      const work = await workIn(await pastAttempt(learner, { ...how, endedAt: null, end: null }));
      // The news holds no work, and an open page needs it to save its last draft.
      expect(await waysTo(learner, work)).toEqual(['news']);
      expect(await selectOpenAttempt(asViewer(learner), how.kata)).toBeNull();
    }
  }));

it('a learner with a due exam cannot read its family’s work as another cohort’s instructor', async () => {
  const { learner } = await candidate('election-on-etcd');
  const pupil = await learnerIn(await cohortOf(learner));
  const work = await workIn(await pastAttempt(pupil, { kata: 'raft-election' }));
  const writing = await writtenBy(pupil);
  const read = async () => [await waysTo(learner, work), (await selectOptionalWriting(learner, writing))?.id];
  expect(await inWindow(read)).toEqual([[], undefined]);
  expect(await withClock(examMinute(60), read)).toEqual([everyWay, writing]);
});

it('a level and the download of one’s data name the exam that closes them', () =>
  inWindow(async () => {
    const { learner } = await candidate('election-on-etcd');
    const message = expect.stringMatching(/until you have sat your exam “.*etcd”\.$/);
    const level = await answerLevel(learner, { kata: 'raft-election', level: '1' });
    expect([level.status, await level.json()]).toMatchObject([403, { message }]);
    expect(await exportOwnData(learner)).toMatchObject({ status: 409, message });
  }));

it.each([
  { timeZone: 'Pacific/Kiritimati', opens: -14 * 60 },
  { timeZone: 'Pacific/Pago_Pago', opens: 11 * 60 },
])('a family is closed exactly for the window and the extra time, in $timeZone', async ({ timeZone, opens }) => {
  const { cohortId, learner } = await candidate();
  await database().cohort.update({ where: { id: cohortId }, data: { timeZone } });
  await database().membership.updateMany({ where: { cohortId }, data: { extraPercent: 50 } });
  expect(await closedAt(learner, [opens - 1, opens, opens + 74, opens + 75])).toEqual([opens, opens + 74]);
});

it('a family opens once the exam is sat, and closes again for a resit', async () => {
  const { cohortId, learner } = await candidate();
  await storeSitting(learner, cohortId, { endedAt: examMinute(10), end: 'handed_in' });
  const week = 7 * 24 * 60;
  expect(await closedAt(learner, [11, week])).toEqual([]);
  const resit = { opens: '2026-03-08T10:00', closes: '2026-03-08T11:00', sitting: 2 };
  await database().otherWindow.create({ data: { ...resit, cohortId, assignment: examKata, accountId: learner.id } });
  expect(await closedAt(learner, [11, week - 1, week, week + 60])).toEqual([week]);
});

it('each of two exams on one kata closes every code kata in its own window', async () => {
  const { cohortId, learner } = await candidate();
  await storeExam(cohortId, { number: 2, title: 'Final', opens: '2026-03-08T10:00', due: '2026-03-08T11:00' });
  await storeSitting(learner, cohortId, { endedAt: examMinute(10), end: 'handed_in' });
  const week = 7 * 24 * 60;
  expect(await closedAt(learner, [11, week - 1, week, week + 60])).toEqual([week]);
  const hidings = await withClock(examMinute(week), () => listHidings(asViewer(learner)));
  expect(katasOf(hidings)).toEqual(judgedKatas.map(({ slug }) => slug).toSorted());
});

it('an exam costs no statement before its window, or days after it', async () => {
  const { learner } = await candidate();
  await workIn(await pastAttempt(learner));
  const read = () => Promise.all([listHidings(asViewer(learner)), listSubmissions(asViewer(learner), { limit: 9 })]);
  for (const minute of [-1, 48 * 60])
    expect(await statementsOf(() => withClock(examMinute(minute), read))).toHaveLength(2);
});
