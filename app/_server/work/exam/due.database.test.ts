import { someAttempt } from '#prisma/testing/attempt.ts';
import { statesOf } from '#server/testing/streams.ts';
import { attemptEvents } from '../attempt/events.ts';
import { expect, test } from 'vitest';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examKata as kata, storeExam } from '#server/testing/exam.ts';
import { answerDue, selectDueMark } from './due.ts';
import { dueExam } from './testing/candidate.ts';

withServerDatabase();

test('an open page learns that an exam has opened, has moved or can be sat again', async () => {
  const { cohort, actor, ada } = await dueExam();
  const practice = await someAttempt(database(), actor.id);
  const markAt = (minute: number) =>
    ada.at(minute, async () => {
      const rendered = await selectDueMark(actor.id);
      // Otherwise the page would refresh for ever.
      expect(await (await answerDue(ada.session)).json()).toEqual({ mark: rendered });
      const stream = statesOf(await attemptEvents(ada.session, practice.id, new Request('http://dojo.test/')));
      expect(await stream.next()).toMatchObject({ dueMark: rendered });
      await stream.close();
      return rendered;
    });
  expect(await markAt(-1)).toBe('');
  const opened = await markAt(0);
  expect(opened).toContain('Idempotent payments on Redis');
  expect(await markAt(5)).toBe(opened);
  await storeExam(cohort, { due: '2026-03-01T11:30' });
  expect(await markAt(5)).not.toBe(opened);

  await ada.finish(7, (await ada.sit(6)).id);
  expect(await markAt(8)).toBe('');
  const resit = { opens: '2026-03-01T10:08', closes: '2026-03-01T11:00', sitting: 2 };
  await database().otherWindow.create({ data: { cohortId: cohort, assignment: kata, accountId: actor.id, ...resit } });
  expect(await markAt(8)).toContain('Idempotent payments on Redis');
});
