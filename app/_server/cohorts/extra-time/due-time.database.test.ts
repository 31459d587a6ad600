import { expect, test } from 'vitest';
import { withClock } from '#domain/clock.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { started } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { grant } from '#server/work/attempt/grant.ts';
import { setExtraTime } from './extra-time.ts';

withServerDatabase();

test('an instructor’s minutes move their own cohort’s due time, and an operator’s every cohort’s', async () => {
  const ours = await someTerm();
  const theirs = await someTerm();
  const ada = await ours.member('Ada');
  const place = { accountId: ada.id, role: 'learner', joinedAt: new Date(0), sharesSince: new Date(0) } as const;
  await database().membership.create({ data: { ...place, cohortId: theirs.cohortId } });
  const at = new Date('2020-10-25T22:30Z');
  const { id: attempt } = await started(ada, 'timed', at, { kata: raft });
  await withClock(at, async () => {
    await grant(ours.instructor, { attempt, minutes: 10 });
    await grant(theirs.instructor, { attempt, minutes: 20 });
    await grant(await someActor(true), { attempt, minutes: 1 });
  });
  const movedIn = async (id: string) => (await readGrades(asCohort(id))).learners.get(ada.id)!.grades[0]!.movedMinutes;
  expect([await movedIn(ours.cohortId), await movedIn(theirs.cohortId)]).toEqual([11, 21]);
});

test('extra time that reaches a running clock moves the due time once', async () => {
  const { cohortId: cohort, instructor, member } = await someTerm();
  const ada = await member('Ada');
  await started(ada, 'timed', new Date('2020-10-25T22:30Z'), { kata: raft });
  for (const percent of [25, 25]) await setExtraTime(instructor, { cohort, account: ada.id, percent, minutes: 0 });
  expect((await readGrades(asCohort(cohort))).learners.get(ada.id)!.grades[0]!.movedMinutes).toBe(15);
});
