/** An exam has no overtime, but loses nothing that arrived in time. */
import { expect, it } from 'vitest';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute } from '#server/testing/exam.ts';
import { dueExam, refusal } from '#server/work/exam/testing/candidate.ts';
import { expireAt, submissionsOf, text } from '../testing/timed-attempts.ts';

withServerDatabase();

/** A sitting that ends at minute 30, with one draft. */
async function begin() {
  const exam = await dueExam();
  const { id } = await exam.ada.sit(0);
  await exam.ada.save(20, id, 0, 'first');
  return {
    ...exam,
    id,
    expire: (minute = 31) => expireAt(examMinute(minute), id),
    reopenUntil: (minute: number) =>
      database().attempt.update({ where: { id }, data: { endedAt: null, end: null, deadlineAt: examMinute(minute) } }),
    submitted: async () => (await submissionsOf(id)).map(text),
  };
}

it.each(['before', 'after'])('a late submission %s the expiry is refused, and opens no practice', async (when) => {
  const { ada, actor, id, expire, submitted } = await begin();
  if (when === 'after') await expire();
  expect(await ada.submit(30.1, id)).toMatchObject(refusal('Your exam has ended'));
  expect(await ada.run(30.1, id)).toMatchObject(refusal('Your exam has ended'));
  expect(await ada.save(30.1, id, 1, 'late')).toMatchObject({ status: 200, attempt: id });
  await expire();
  expect(await database().attempt.count({ where: { accountId: actor.id } })).toBe(1);
  expect(await submitted()).toEqual(['first']);
});

it('timely work counts in an exam although the worker, and even new practice, came first', async () => {
  const { ada, id, expire, submitted } = await begin();
  await expire();
  expect(await ada.submit(32, undefined, 'practice')).toMatchObject({ status: 202 });
  await ada.save(29.9, id, 1, 'slow');
  expect(await ada.submit(30.04, id, 'in the grace')).toMatchObject({ status: 202, attempt: id });
  expect(await submitted()).toEqual(['first', 'slow', 'in the grace']);
});

it.each([29, 32])('another session’s work from minute %i never enters an exam that has ended', async (minute) => {
  const { spare, id, expire } = await begin();
  await expire();
  expect(await spare.save(minute, id, 1, 'theirs')).toEqual({ status: 403, ...refusal('another browser') });
  expect(await spare.submit(minute, id)).toMatchObject(refusal('another browser'));
  await spare.save(minute, 'practice', 1, 'theirs');
  expect((await database().draft.findMany({ where: { attemptId: id } })).map(text)).toEqual(['first']);
});

it('a reopened exam takes saves and submissions, and expires a second time', async () => {
  const { ada, id, expire, reopenUntil, submitted } = await begin();
  await expire();
  await reopenUntil(45);
  expect(await expire(40)).toMatchObject({ kind: 'not-yet' });
  await ada.save(41, id, 1, 'second');
  await ada.submit(42, id, 'second');
  await ada.save(43, id, 2, 'third');
  await expire(46);
  await ada.save(44.9, id, 3, 'slow');
  expect(await submitted()).toEqual(['first', 'second', 'third', 'slow']);
});

it('a reopening lets a late draft count, and submits no code twice', async () => {
  const { ada, id, expire, reopenUntil, submitted } = await begin();
  await expire();
  await ada.save(35, id, 1, 'typed offline');
  for (const minute of [45, 55]) {
    await reopenUntil(minute);
    expect(await expire(minute + 1)).toMatchObject({ kind: 'expired' });
    expect(await submitted()).toEqual(['first', 'typed offline']);
  }
});
