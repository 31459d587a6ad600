import { expect, it } from 'vitest';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor } from '#server/testing/database.ts';
import { writeComment } from '#server/work/conversation/changes.ts';
import { someFailure } from '#server/work/conversation/testing/request.ts';
import { acceptExplanations } from '#server/work/review/explanations.ts';
import { cohortOf, decide, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import { confirmed, deliver, inMinutes, withOutbox } from './testing/outbox.ts';

withOutbox();

async function someClass() {
  const instructor = await someActor();
  const cohort = await cohortOf(instructor);
  return { instructor, cohort, learner: await confirmed(await learnerIn(cohort)) };
}

it('a review’s email links to it, and quotes neither the review nor the work', async () => {
  const { instructor, learner } = await someClass();
  const writing = await writtenBy(learner);
  await decide(instructor, writing, 'returned', 'Which majority?');
  const sent = await deliver();
  expect(sent).toMatchObject([{ to: learner.email, token: writing }]);
  expect(JSON.stringify(sent)).not.toMatch(/majority|returned/);
});

it.each([{ mailNotices: false }, { emailConfirmedAt: null }, { removedAt: new Date(0) }])(
  'an account with %j gets no notice, whether that was set before the review or after',
  async (data) => {
    const { instructor, cohort, learner } = await someClass();
    const early = await confirmed(await learnerIn(cohort));
    const late = await confirmed(await learnerIn(cohort));
    const writings = await Promise.all([learner, early, late].map((writer) => writtenBy(writer)));
    await database().account.update({ where: { id: early.id }, data });
    await acceptExplanations(instructor, { shown: writings.map((writing) => ({ writing, seen: null })) });
    await database().account.update({ where: { id: late.id }, data });
    expect(await deliver()).toMatchObject([{ to: learner.email }]);
  },
);

it('a learner gets one email for all unread comments, and none for those read in time', async () => {
  const { instructor, cohort, learner } = await someClass();
  const submission = await someFailure(learner.id, (await someAttempt(database(), learner.id)).id);
  const comment = (minutes: number, line: number, author = instructor) =>
    inMinutes(minutes, () =>
      writeComment(author, { submission, cohort, place: { kind: 'line', line }, text: `At ${minutes}` }),
    );
  const read = () => database().conversation.updateMany({ data: { unreadSince: null } });
  await comment(0, 1, learner);
  expect(await database().mail.count()).toBe(0);
  await comment(0, 1);
  await comment(1, 2);
  expect(await inMinutes(5, deliver)).toMatchObject([{ to: learner.email, token: submission }]);
  await comment(6, 3);
  expect(await inMinutes(10, deliver)).toEqual([]);
  await read();
  await comment(11, 1);
  await read();
  expect(await inMinutes(15, deliver)).toEqual([]);
  await comment(16, 1);
  expect(await inMinutes(20, deliver)).toHaveLength(1);
});

it.each([
  ['has left', { leftAt: new Date(0) }],
  ['does not share', { sharesSince: null }],
  ['is in an archived cohort', { cohort: { update: { archivedAt: new Date(0) } } }],
])('a learner who %s by the time of sending gets no email about a comment', async (_what, data) => {
  const { instructor, cohort, learner } = await someClass();
  const submission = await someFailure(learner.id, (await someAttempt(database(), learner.id)).id);
  await writeComment(instructor, { submission, cohort, place: { kind: 'line', line: 1 }, text: 'Look here.' });
  expect(await database().mail.count()).toBe(1);
  await database().membership.update({
    where: { cohortId_accountId: { cohortId: cohort, accountId: learner.id } },
    data,
  });
  expect(await inMinutes(5, deliver)).toEqual([]);
});
