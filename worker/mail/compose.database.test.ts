import { expect, test } from 'vitest';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { ownCourse, sent } from '../katas/testing/own-course.ts';
import { compose } from './compose.ts';
import { lettersOf } from './letters.ts';

withServerDatabase();

test('a mail names an own kata without a link, and an exam’s kata not at all', async () => {
  const { cohort: cohortId, learner } = await ownCourse(zebraFolder({ title: 'Zebras at example.org' }));
  const { actor, attempt } = await learner();
  const { id: submissionId } = await sent(attempt);
  const at = new Date();
  await database().account.update({ where: { id: actor.id }, data: { emailConfirmedAt: at, mailNotices: true } });
  await database().conversation.create({ data: { cohortId, submissionId, line: 1, unreadSince: at } });
  const mail = await database().mail.create({
    data: { kind: 'answer', email: actor.email, accountId: actor.id, submissionId, createdAt: at, dueAt: at },
  });
  const subject = async () => (await compose(database(), lettersOf('http://127.0.0.1'), mail))?.subject;
  expect(await subject()).toBe('Zebras at example. org: an instructor has commented');

  const exam = { title: 'Midterm', examMinutes: 30, opens: '2026-03-01T10:00', due: '2026-03-01T11:00' };
  await database().assignment.updateMany({ where: { cohortId }, data: exam });
  expect(await subject()).toBe('Midterm: an instructor has commented');
});
