import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, deadlineAt, kata, started, startedAt } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { grant } from '#server/work/attempt/grant.ts';
import { extraTimeSchema, selectExtraTime, setExtraTime } from './extra-time.ts';

withServerDatabase();

/** Creates a cohort with this learner, and a function that sets their extra time in it. */
async function someCohort(learner: Actor) {
  const instructor = await someActor();
  const memberships = {
    create: [
      { accountId: instructor.id, role: 'instructor' as const },
      { accountId: learner.id, role: 'learner' as const },
    ],
  };
  const { id } = await database().cohort.create({ data: { name: 'Spring', joinCode: randomUUID(), memberships } });
  const give = (percent: number, minutes: number, by = instructor) =>
    setExtraTime(by, { cohort: id, account: learner.id, percent, minutes });
  return { id, instructor, give };
}

const clockOf = async (learner: Actor) => {
  const { deadlineAt, minutesGranted } = (await withClock(startedAt, () =>
    selectOpenAttempt(asViewer(learner), kata),
  ))!;
  return { deadlineAt, granted: minutesGranted.map(({ minutes }) => minutes) };
};

describe('extra time in advance', () => {
  it('extra time is granted to each timed attempt as it starts, and live minutes come on top', async () => {
    const learner = await someActor();
    const { instructor, give } = await someCohort(learner);
    expect(await give(25, 3)).toEqual({
      kind: 'done',
      message: 'Their due times and attempts get an extra 25% and 3 minutes.',
    });
    const { id: attempt } = await started(learner, 'timed');
    expect(await clockOf(learner)).toEqual({ deadlineAt: after(deadlineAt, 8 * minuteMs), granted: [8] });
    await withClock(startedAt, () => grant(instructor, { attempt, minutes: 5 }));
    expect(await clockOf(learner)).toMatchObject({ deadlineAt: after(deadlineAt, 13 * minuteMs) });
  });

  it('extra time reaches a running clock once, and never shortens it', async () => {
    const learner = await someActor();
    const { instructor, give } = await someCohort(learner);
    const { id: attempt } = await started(learner, 'timed');
    await withClock(after(startedAt, minuteMs), () => grant(instructor, { attempt, minutes: 3 }));
    await give(25, 0);
    expect(await clockOf(learner)).toEqual({ deadlineAt: after(deadlineAt, 8 * minuteMs), granted: [5, 3] });
    await Promise.all([give(50, 0), give(50, 0), (await someCohort(learner)).give(0, 7)]);
    for (const percent of [0, 25, 50]) await give(percent, 0);
    expect(await clockOf(learner)).toEqual({ deadlineAt: after(deadlineAt, 13 * minuteMs), granted: [10, 3] });
  });

  it('extra time gives practice no clock', async () => {
    const learner = await someActor();
    const { give } = await someCohort(learner);
    await started(learner, 'practice');
    await give(100, 5);
    expect(await clockOf(learner)).toEqual({ deadlineAt: null, granted: [] });
  });

  it('a learner gets the largest extra time of their open cohorts, never the sum', async () => {
    const learner = await someActor();
    const one = await someCohort(learner);
    const other = await someCohort(learner);
    const archived = await someCohort(learner);
    const left = await someCohort(learner);
    await one.give(50, 0);
    await other.give(0, 9);
    await archived.give(100, 0);
    await left.give(100, 0);
    await database().cohort.update({ where: { id: archived.id }, data: { archivedAt: new Date() } });
    await database().membership.updateMany({ where: { cohortId: left.id }, data: { leftAt: new Date() } });
    await started(learner, 'timed');
    expect(await clockOf(learner)).toMatchObject({ granted: [10] });
  });

  it('extra time stays after the account that set it is deleted', async () => {
    const learner = await someActor();
    const { id, give } = await someCohort(learner);
    await give(50, 0);
    await database().membership.updateMany({ where: { cohortId: id }, data: { extraById: randomUUID() } });
    await started(learner, 'timed');
    expect(await clockOf(learner)).toMatchObject({ granted: [10] });
  });

  it('extra time is set by the cohort’s managers, only for its learners, and is logged', async () => {
    const learner = await someActor();
    const { id, instructor, give } = await someCohort(learner);
    expect(await give(25, 0, learner)).toMatchObject({ kind: 'refused' });
    expect(await give(25, 0, await someActor())).toMatchObject({ kind: 'refused' });
    const own = { cohort: id, account: instructor.id, percent: 25, minutes: 0 };
    expect(await setExtraTime(instructor, own)).toMatchObject({ kind: 'refused' });
    expect(await database().change.count({ where: { cohortId: id } })).toBe(0);
    await give(25, 0);
    const whose = { cohort: id, account: learner.id };
    expect(await selectExtraTime(instructor, whose)).toEqual({ kind: 'found', extra: { percent: 25, minutes: 0 } });
    expect(await selectExtraTime(await someActor(), whose)).toMatchObject({ kind: 'refused' });
    expect(await database().change.findMany({ where: { cohortId: id } })).toMatchObject([
      { kind: 'extra-time-set', detail: { percent: 25, minutes: 0 }, byId: instructor.id, aboutId: learner.id },
    ]);
  });
});

it.each([
  [-1, 0],
  [201, 0],
  [12.5, 0],
  ['a lot', 0],
  [0, 241],
  [0, Infinity],
])('the site refuses %s percent and %s minutes of extra time', (percent, minutes) => {
  const ids = { cohort: randomUUID(), account: randomUUID() };
  expect(extraTimeSchema.safeParse({ ...ids, percent, minutes }).error?.issues[0]?.message).toMatch(
    /^(Percent|Minutes) must be a whole number from 0 to/,
  );
});
