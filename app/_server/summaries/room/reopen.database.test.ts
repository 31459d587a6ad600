import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { decodeText } from '#contract/text/codec.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused } from '#server/refusal.ts';
import { after, saved, started, submitted } from '#server/testing/attempt.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, examMinute, inBrowser, storeExam, storeSitting } from '#server/testing/exam.ts';
import { judged, pass } from '#server/testing/stored-work.ts';
import { expireAt } from '#worker/testing/timed-attempts.ts';
import { finished, ranOut, reread, someHall } from './testing/hall.ts';

withServerDatabase();

async function sourcesIn(attemptId: string): Promise<string[]> {
  const rows = await database().submission.findMany({ where: { attemptId }, orderBy: { createdAt: 'asc' } });
  return rows.map(({ source }) => decodeText(source));
}

it('a reopened attempt keeps its browser and work, and ends again at its new deadline', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada');
  await saved(await inBrowser(ada.learner), ada.id, examMinute(20), { source: 'before' });
  await expireAt(examMinute(31), ada.id);
  expect((await hall.reopenAt(70, [ada])).message).toBe('Reopened 1 attempt for 10 minutes.');
  expect(await hall.logged()).toMatchObject([{ kind: 'exam-reopened', aboutName: 'Ada', detail: { minutes: 10 } }]);
  expect(await expireAt(examMinute(80), ada.id)).toEqual({ kind: 'not-yet', closesAt: after(examMinute(80), graceMs) });

  const seated = await inBrowser(ada.learner);
  expect(seated.seat).toMatchObject({ attempt: ada.id, isHere: true });
  await saved(seated, ada.id, examMinute(75), { source: 'after' });
  await expireAt(examMinute(81), ada.id);
  expect(await sourcesIn(ada.id)).toEqual(['before', 'after']);
  expect(await reread(ada)).toMatchObject({ endedAt: examMinute(80), end: 'expired' });
});

it.for([true, false])('reopening keeps the timely draft’s verdict (the worker came first: %s)', async (hasExpired) => {
  const hall = await someHall();
  const ada = await hall.seat('Ada');
  await saved(await inBrowser(ada.learner), ada.id, examMinute(29), { source: 'timely' });
  if (hasExpired) await expireAt(examMinute(31), ada.id);
  await saved(await inBrowser(ada.learner), ada.id, examMinute(35), { source: 'half an edit' });
  await hall.reopenAt(36, [ada]);
  await expireAt(examMinute(47), ada.id);
  expect(await sourcesIn(ada.id)).toEqual(['timely', 'half an edit']);
});

it('minutes that are granted after a reopening leave the standard’s clock stopped', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada', ranOut);
  await hall.reopenAt(32, [ada]);
  await hall.grantAt(33, [ada]);
  expect(await reread(ada)).toMatchObject({ deadlineAt: examMinute(52), standardDeadlineAt: examMinute(30) });
});

it('a pass after reopening earns the points, but the gap moves no other deadline', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada', ranOut);
  await hall.reopenAt(70, [ada]);
  await judged(ada, 75, pass);
  const { learners } = await readGrades(asCohort(hall.cohort));
  expect(learners.get(ada.accountId)!.grades.find((one) => one.kata === kata)!.points).toBe(40);
  expect((await reread(ada)).standardDeadlineAt).toEqual(examMinute(30));
  expect(await database().grant.count({ where: { attemptId: ada.id } })).toBe(0);
});

it('many reopen at once, even if no worker has ended them, but a finished one only by itself', async () => {
  const hall = await someHall();
  const cy = await hall.seat('Cy', finished);
  const { message } = await hall.reopenAt(40, [await hall.seat('Ada', ranOut), await hall.seat('Ben'), cy]);
  expect(message).toMatch(/^Reopened 2 attempts for 10 minutes\. Skipped 1\. .Cy.: They chose to finish/);
  await hall.reopenAt(41, [cy]);
  expect(await reread(cy)).toMatchObject({ end: null, deadlineAt: examMinute(51), standardDeadlineAt: examMinute(5) });
});

it('one request after an outage extends the clocks that run and reopens the others, and its repeat adds nothing', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada', { deadlineAt: examMinute(40) });
  const ben = await hall.seat('Ben', ranOut);
  const key = randomUUID();
  const press = () => hall.giveAt(35, { running: [ada], ended: [ben] }, hall.instructor, key);
  expect((await press()).message).toBe('Granted 10 minutes to 1 learner. Reopened 1 attempt for 10 minutes.');
  await press();
  expect([await reread(ada), await reread(ben)]).toMatchObject(
    [50, 45].map((end) => ({ deadlineAt: examMinute(end) })),
  );
  expect(await hall.giveAt(35, {})).toEqual(refused('Choose at least one learner.'));
});

it('a later attempt ends with its work submitted, and the sitting receives new work again', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada', ranOut);
  const later = await started(ada.learner, 'timed', examMinute(32), { kata });
  await saved(ada.learner, later.id, examMinute(33), { source: 'meanwhile' });
  await hall.reopenAt(40, [ada]);
  expect(await database().attempt.findUnique({ where: { id: later.id } })).toMatchObject({ end: 'handed_in' });
  expect(await sourcesIn(later.id)).toEqual(['meanwhile']);
  expect((await submitted(await inBrowser(ada.learner), examMinute(41), { kata })).attempt).toBe(ada.id);
});

it('a double click that races the deadline’s worker reopens each attempt once', async () => {
  const hall = await someHall();
  const all = await Promise.all(['Ada', 'Ben', 'Cy'].map((name) => hall.seat(name)));
  const clicks = [hall.reopenAt(40, all), hall.reopenAt(40, all)];
  for (const { id } of all) await expireAt(examMinute(40), id);
  await Promise.all(clicks);
  expect(await hall.logged()).toHaveLength(3);
  for (const sitting of all) {
    expect((await expireAt(examMinute(41), sitting.id)).kind).toBe('not-yet');
    expect(await reread(sitting)).toMatchObject({ endedAt: null, deadlineAt: examMinute(50) });
  }
});

it('an attempt stays closed after twelve hours, during another exam, and after a resit', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada', ranOut);
  expect((await hall.reopenAt(31 + 12 * 60, [ada])).message).toContain('over 12 hours ago');
  await storeSitting(ada.learner, hall.cohort, { kata: 'logical-clocks' });
  expect(await hall.reopenAt(40, [ada])).toEqual(refused('They’re sitting another exam now.'));
  await storeSitting(ada.learner, hall.cohort, { ...ranOut, sitting: 2 });
  expect(await hall.reopenAt(40, [ada])).toEqual(refused('They have started a resit since.'));
  expect(await reread(ada)).toMatchObject(ranOut);
});

it('only a manager of the exam’s open cohort reopens an attempt, and never their own', async () => {
  const hall = await someHall();
  const other = await someHall();
  const ada = await hall.seat('Ada', ranOut);
  expect(await hall.reopenAt(40, [ada], other.instructor)).toEqual(refused(missing.cohort));
  expect(await other.reopenAt(40, [ada])).toEqual(refused(missing.attempt));
  expect((await hall.reopenAt(40, [ada], { ...ada.learner, operator: true })).message).toContain('your own exam');
  await storeExam(hall.cohort, { examMinutes: null });
  expect(await hall.reopenAt(40, [ada])).toEqual(refused('This assignment is no longer an exam.'));
  await hall.archive();
  expect(await hall.reopenAt(40, [ada])).toEqual(refused('This cohort is archived.'));
});
