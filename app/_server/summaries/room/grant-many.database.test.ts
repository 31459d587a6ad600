import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { missing, refused } from '#server/refusal.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { grant } from '#server/work/attempt/grant.ts';
import { expireAt } from '#worker/testing/timed-attempts.ts';
import { finished, reread, someHall } from './testing/hall.ts';

withServerDatabase();

it('minutes move both deadlines, even past the window’s close, and skip a learner who is done', async () => {
  const hall = await someHall();
  const late = { startedAt: examMinute(50), deadlineAt: examMinute(60), standardDeadlineAt: examMinute(55) };
  const ada = await hall.seat('Ada', late);
  const ben = await hall.seat('Ben', finished);
  expect((await hall.grantAt(50, [ada, ben])).message).toBe(
    'Granted 10 minutes to 1 learner. 1 attempt had already ended.',
  );
  expect(await reread(ada)).toMatchObject({ deadlineAt: examMinute(70), standardDeadlineAt: examMinute(65) });
  expect(await reread(ben)).toMatchObject({ deadlineAt: examMinute(30) });
  expect(await hall.logged()).toMatchObject([{ kind: 'minutes-granted', aboutName: 'Ada', detail: { minutes: 10 } }]);
  expect(await grant(hall.instructor, { attempt: ada.id, minutes: 5 })).toMatchObject({ deadlineAt: examMinute(75) });
});

it('a double click grants once, and another request at the same moment counts too', async () => {
  const hall = await someHall();
  const all = [await hall.seat('Ada'), await hall.seat('Ben'), await hall.seat('Cy')];
  const key = randomUUID();
  const click = () => hall.grantAt(5, all, hall.instructor, key);
  await Promise.all([click(), click(), hall.grantAt(5, all.toReversed())]);
  for (const sitting of all) expect((await reread(sitting)).deadlineAt).toEqual(examMinute(50));
  expect(await hall.logged()).toHaveLength(6);
  const forOne = await statementsOf(() => hall.grantAt(6, all.slice(0, 1)));
  expect(await statementsOf(() => hall.grantAt(6, all))).toHaveLength(forOne.length);
});

it('the learner’s instructor in another cohort can grant nothing to the exam', async () => {
  const hall = await someHall();
  const other = await someHall();
  const ada = await hall.seat('Ada');
  await other.admit(ada.learner);
  expect(await hall.grantAt(5, [ada], other.instructor)).toEqual(refused(missing.cohort));
  expect((await other.grantAt(5, [ada])).kind).toBe('refused');
  expect((await grant(other.instructor, { attempt: ada.id, minutes: 5 })).kind).toBe('refused');
  expect((await reread(ada)).deadlineAt).toEqual(examMinute(30));
});

it('an operator cannot extend their own exam', async () => {
  const hall = await someHall();
  const operator = await hall.admit(await someActor(true));
  const own = await storeSitting(operator, hall.cohort);
  expect((await hall.grantAt(5, [own], operator)).kind).toBe('refused');
  expect((await grant(operator, { attempt: own.id, minutes: 5 })).kind).toBe('refused');
});

it('a grant that races the deadline’s worker extends exactly the attempts that stay open', async () => {
  const hall = await someHall();
  const all = await Promise.all(['Ada', 'Ben', 'Cy', 'Di', 'Ed'].map((name) => hall.seat(name)));
  const granting = hall.grantAt(31, all);
  for (const { id } of all) await expireAt(examMinute(31), id);
  await granting;
  const extended = (await hall.logged()).map(({ aboutId }) => aboutId);
  for (const sitting of all)
    expect(await reread(sitting)).toMatchObject(
      extended.includes(sitting.accountId)
        ? { end: null, deadlineAt: examMinute(40) }
        : { end: 'expired', deadlineAt: examMinute(30) },
    );
});
