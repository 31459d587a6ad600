import { expect, it } from 'vitest';
import type { Terms } from '#content/course/terms.ts';
import type { Preview } from '#contract/teaching/point-changes.ts';
import { minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { giveTime } from '#server/summaries/room/more-time.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, inBrowser, storeSitting } from '#server/testing/exam.ts';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { archiveCohort } from '../cohort/cohorts.ts';
import { addLearner, appointInstructor, dismissMember } from '../cohort/members.ts';
import type { Edited } from './change-course.ts';
import { someEditor } from './testing/editor.ts';

withServerDatabase();

const exam = { supervised: true, opens: '2026-03-01T10:00', closes: '2026-03-01T11:00', examMinutes: 30 };
const homework = { supervised: false, opens: null, closes: null };
const ended = { endedAt: examMinute(20), end: 'handed_in' } as const;

/** Answers with the message, or confirms a preview and answers with its moves. */
async function confirming(request: (confirmed?: Preview) => Promise<Edited>) {
  const answer = await request();
  if (!('preview' in answer)) return answer.message;
  await request(answer.preview);
  return answer.preview.moved.map(({ from, to, learners }) => `${learners.length}: ${from} to ${to}`).toSorted();
}

async function someCourse(terms: Partial<Terms> = exam) {
  const editor = await someEditor();
  await editor.add(kata, { title: 'Midterm', points: 40, ...terms });
  return {
    ...editor,
    save: (edits: Partial<Terms>) => confirming((confirmed) => editor.change(kata, edits, confirmed)),
    setTo: (isSet: boolean) => confirming((confirmed) => editor.place(kata, isSet, confirmed)),
    terms: async () => (await editor.entry(kata)).terms,
    async enrol(extraPercent = 0) {
      const learner = await someActor();
      await addLearner(database(), editor.cohort, learner);
      await database().membership.updateMany({ where: { accountId: learner.id }, data: { extraPercent } });
      return learner;
    },
  };
}

it('an instructor sets, changes and unsets an exam, and the log never shows its room code', async () => {
  const { cohort, save, terms } = await someCourse({ ...exam, examHints: true, roomCode: ' Hall-7 ' });
  expect(await terms()).toMatchObject({ ...exam, examHints: true, roomCode: 'Hall-7' });
  expect(await save({})).toBe('No changes to save.');
  expect(await save({ closes: null })).toBe('Enter when the exam closes.');
  await save({ examFromMemory: true, roomCode: 'Hall-8' });
  expect((await terms()).examHints).toBe(false);
  await save({ supervised: false });
  expect(await terms()).toMatchObject({ examMinutes: null, roomCode: null, due: null, closes: exam.closes });
  const log = JSON.stringify(await database().change.findMany({ where: { cohortId: cohort } }));
  expect([log.match(/\{"term":"roomCode"\}/g)?.length, log.includes('Hall')]).toEqual([3, false]);
});

it('a change to an exam is refused if a colleague has just made it homework', async () => {
  const { changeFrom, save, terms } = await someCourse();
  const seen = await terms();
  await save({ supervised: false });
  expect((await changeFrom(seen, kata, { examHints: true })).message).toMatch(/^Someone else.*“Supervised”/);
});

it('an instructor sees whose points move before homework becomes an exam, or stops being one', async () => {
  const { cohort, save, setTo, enrol } = await someCourse(homework);
  await judged(await pastAttempt(await enrol(), { kata }), 5, pass);
  expect(await save(exam)).toEqual(['1: 40 to 0']);
  await judged(await storeSitting(await enrol(), cohort, ended), 10, pass);
  expect(await save({ examMinutes: 5, examFromMemory: true, closes: '2026-03-01T10:05' })).toBe('Saved.');
  expect(await setTo(false)).toEqual(['1: 40 to 0']);
  expect(await setTo(true)).toEqual(['1: 0 to 40']);
  expect(await save(homework)).toEqual(['1: 0 to 40']);
});

it('other dates go when “Supervised” changes, and the preview shows the points that they had earned', async () => {
  const { cohort: cohortId, change, save, enrol } = await someCourse({ closes: '2001-01-01T23:59' });
  const learner = await enrol();
  await judged(await pastAttempt(learner, { kata }), 5, pass);
  const where = { cohortId, assignment: kata, accountId: learner.id };
  const give = () =>
    database().otherWindow.create({ data: { ...where, opens: '2000-01-01T09:00', closes: '2090-01-01T09:00' } });
  const count = () => database().otherWindow.count({ where });
  await give();
  await change(kata, exam);
  expect(await count()).toBe(1);
  expect([await save(exam), await count()]).toEqual([['1: 40 to 0'], 0]);
  await give();
  expect([await save({ supervised: false, opens: null, closes: '2001-01-01T23:59' }), await count()]).toEqual([
    'Saved.',
    0,
  ]);
});

it('more minutes keep what a reopening gave, and the answer counts those whose time had run out', async () => {
  const { cohort, instructor, save, enrol } = await someCourse();
  const ranOut = { endedAt: examMinute(30), end: 'expired' } as const;
  const { id } = await storeSitting(await enrol(), cohort, ranOut);
  await storeSitting(await enrol(), cohort, ranOut);
  await storeSitting(await enrol(), cohort, ended);
  await withClock(examMinute(30), () =>
    giveTime(instructor, { cohort, assignment: kata, ended: [id], minutes: 15, key: id }),
  );
  const saveAt = (minute: number, edits: Partial<Terms>) => withClock(examMinute(minute), () => save(edits));
  expect(await saveAt(35, { examMinutes: 60 })).toBe(
    'Saved. 1 running clock was extended. 1 learner has already run out of time. To give them more, use More time in the exam room.',
  );
  expect(await saveAt(36, { closes: '2026-03-01T12:00' })).toBe('Saved.');
  expect(await database().attempt.findUnique({ where: { id } })).toMatchObject({
    deadlineAt: examMinute(75),
    standardDeadlineAt: examMinute(30),
  });
  expect(await saveAt(30 + 12 * 60 + 1, { examMinutes: 61 })).toMatch(/run out of time\. Only a resit/);
});

it('no change to the course or the cohort cuts a running sitting short', async () => {
  const { cohort, instructor, read, save, setTo, enrol } = await someCourse();
  const learner = await enrol();
  const sitting = await storeSitting(learner, cohort);
  const where = { id: sitting.id };
  await storeSitting(instructor, cohort, { sitting: null, sessionId: null });
  expect((await read()).uses.get(kata)).toEqual({
    writing: 1,
    started: 1,
    lastStart: examMinute(0),
    ranOut: 0,
    reopenable: 0,
    otherWindows: 0,
  });

  for (const answer of [await save(homework), await setTo(false), await save({ languages: ['typescript'] })])
    expect(answer).toContain('because 1 learner is sitting');
  expect(await archiveCohort(instructor, cohort, true)).toMatchObject({ message: expect.stringContaining('running') });
  expect(await appointInstructor(instructor, cohort, learner.email)).toMatchObject({
    message: expect.stringContaining('is sitting an exam'),
  });
  expect(await save({ examMinutes: 5, examHints: true })).toBe('Saved.');
  expect(await dismissMember(instructor, cohort, learner.id)).toEqual({ kind: 'done' });
  expect(await save({ examMinutes: 10 })).toBe('Saved.');
  expect(await database().attempt.findUnique({ where })).toEqual(sitting);
  expect((await inBrowser(learner)).seat).toMatchObject({ attempt: sitting.id });

  // The instructor's trial still runs, and holds nothing up.
  await database().attempt.update({ where, data: ended });
  expect(await save(homework)).toBe('Saved.');
  expect(await archiveCohort(instructor, cohort, true)).toEqual({ kind: 'done' });
});

it('more minutes and a later close give each running clock what a fresh start would have had', async () => {
  const { cohort, save, enrol } = await someCourse();
  const seat = async (start: number, end: number, over: object = {}, extraPercent = 0) =>
    storeSitting(await enrol(extraPercent), cohort, {
      startedAt: examMinute(start),
      deadlineAt: examMinute(end),
      ...over,
    });
  const granted = (minutes: number, at: number) => ({ grants: { create: { minutes, grantedAt: examMinute(at) } } });
  const hall = {
    plain: await seat(0, 30),
    extra: await seat(0, 45, granted(15, 0), 50),
    granted: await seat(0, 35, granted(5, 10)),
    late: await seat(40, 60, { leewayMs: 0 }),
    reopened: await seat(0, 200, { standardDeadlineAt: examMinute(20) }),
    finished: await seat(0, 30, ended),
  };
  const minuteOf = (at: Date | null) => (at!.getTime() - examMinute(0).getTime()) / minuteMs;
  const reread = ({ id }: Attempt) =>
    database().attempt.findUniqueOrThrow({ where: { id }, include: { grants: true } });
  const all = () => Promise.all(Object.values(hall).map(reread));

  expect(await save({ examMinutes: 60 })).toMatch(/^Saved\. 3 running clocks were extended\. The close still cuts 1 /);
  expect((await all()).map(({ deadlineAt }) => minuteOf(deadlineAt))).toEqual([60, 90, 65, 60, 200, 30]);
  expect(await save({ closes: '2026-03-01T12:00' })).toBe('Saved. 1 running clock was extended.');
  const after = await all();
  expect(after.map(({ deadlineAt }) => minuteOf(deadlineAt))).toEqual([60, 90, 65, 100, 200, 30]);
  expect(after.map(({ standardDeadlineAt }) => minuteOf(standardDeadlineAt))).toEqual([30, 45, 35, 70, 20, 30]);
  expect(after.map(({ limitSeconds }) => limitSeconds! / 60)).toEqual([60, 60, 60, 60, 60, 30]);
  expect(after.map(({ grants }) => grants.map(({ minutes }) => minutes))).toEqual([[], [30], [5], [], [], []]);
  expect(after.map(({ leewayMs }) => leewayMs)).toEqual([null, null, null, 20 * minuteMs, null, null]);
});
