import { expect, it } from 'vitest';
import { withClock } from '#domain/clock.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { ranOut, reread, someHall } from '#server/summaries/room/testing/hall.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam } from '#server/testing/exam.ts';
import { setExtraTime } from './extra-time.ts';

withServerDatabase();

type Hall = Awaited<ReturnType<typeof someHall>>;

const setAt = (minute: number, { instructor, cohort }: Hall, { accountId: account }: Attempt, percent: number) =>
  withClock(examMinute(minute), () => setExtraTime(instructor, { cohort, account, percent, minutes: 0 }));

it('extra time reaches its learner’s running exam once, beside granted minutes, and never shortens it', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada');
  const ben = await hall.seat('Ben');
  await hall.grantAt(1, [ada]);
  expect((await setAt(2, hall, ada, 50)).message).toContain('an extra 50%. 1 running clock was extended.');
  for (const percent of [50, 0, 20, 50]) await setAt(3, hall, ada, percent);
  expect(await reread(ada)).toMatchObject({ deadlineAt: examMinute(55), standardDeadlineAt: examMinute(55) });
  const grants = await database().grant.findMany({ where: { attemptId: ada.id }, orderBy: { grantedAt: 'asc' } });
  expect(grants.map(({ minutes }) => minutes)).toEqual([15, 10]);
  expect((await reread(ben)).deadlineAt).toEqual(examMinute(30));
});

it('a latecomer’s extra time moves their close, and counts once after a reopening', async () => {
  const hall = await someHall();
  const ada = await hall.seat('Ada', {
    ...ranOut,
    startedAt: examMinute(50),
    deadlineAt: examMinute(60),
    endedAt: examMinute(60),
  });
  await hall.reopenAt(62, [ada]);
  for (const percent of [50, 0, 50]) await setAt(63, hall, ada, percent);
  expect(await reread(ada)).toMatchObject({ deadlineAt: examMinute(87), standardDeadlineAt: examMinute(60) });
});

it('in a long exam, extra time extends the standard’s clock only while that still runs', async () => {
  const hall = await someHall();
  await storeExam(hall.cohort, { examMinutes: 60 });
  const clock = { limitSeconds: 3600, deadlineAt: examMinute(60), standardDeadlineAt: examMinute(30) };
  const ada = await hall.seat('Ada', clock);
  const ben = await hall.seat('Ben', clock);
  await setAt(29, hall, ada, 50);
  await setAt(31, hall, ben, 50);
  expect(await reread(ada)).toMatchObject({ deadlineAt: examMinute(90), standardDeadlineAt: examMinute(45) });
  expect(await reread(ben)).toMatchObject({ deadlineAt: examMinute(90), standardDeadlineAt: examMinute(30) });
});

it('extra time reaches neither an exam that has ended nor another cohort’s', async () => {
  const hall = await someHall();
  const other = await someHall();
  const ada = await hall.seat('Ada', ranOut);
  const ben = await other.seat('Ben');
  await hall.admit(ben.learner);
  for (const sitting of [ada, ben]) {
    expect(await setAt(10, hall, sitting, 50)).toMatchObject({ kind: 'done' });
    expect((await reread(sitting)).deadlineAt).toEqual(examMinute(30));
  }
});
