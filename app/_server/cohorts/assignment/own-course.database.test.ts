import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { readCourse } from '#domain/course/read-course.ts';
import { database } from '#server/database.ts';
import { selectOptionalBoard } from '#server/summaries/board/select-board.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectProgress } from '#server/work/standing/progress.ts';

withServerDatabase();

const kata = 'raft-election';

it('a learner sees each open cohort’s due dates by that cohort’s time zone', async () => {
  const learner = await someActor();
  const place = (name: string, timeZone: string, due: string, more: object = {}, archivedAt: Date | null = null) =>
    database().cohort.create({
      data: {
        name,
        timeZone,
        archivedAt,
        joinCode: randomUUID(),
        assignments: { create: { kata, due } },
        memberships: { create: { accountId: learner.id, role: 'learner', ...more } },
      },
    });
  await place('New York', 'America/New_York', '2027-03-14T23:59');
  const now = new Date('2027-03-01T00:00Z');
  const atMs = Date.parse('2027-03-15T03:59Z');
  const due = { kind: 'due', due: null, atMs, wall: '2027-03-14T23:59', zone: 'America/New_York', cohort: 'New York' };
  expect((await selectProgress(learner, now)).course).toMatchObject({ dates: { [kata]: due } });

  // A later wall-clock time, but an earlier instant.
  await place('Taipei', 'Asia/Taipei', '2027-03-15T09:00');
  await place('Archived', 'UTC', '2027-03-02T09:00', {}, now);
  await place('Left', 'UTC', '2027-03-02T09:00', { leftAt: now });
  await place('Instructed', 'UTC', '2027-03-02T09:00', { role: 'instructor' });
  const { course } = await selectProgress(learner, now);
  expect(course).toMatchObject({ dates: { [kata]: { cohort: 'Taipei' } } });
});

it('a learner sees their own excuse, and nobody else’s', async () => {
  const learners = [await someActor(), await someActor()];
  await database().cohort.create({
    data: {
      name: 'Spring',
      joinCode: randomUUID(),
      assignments: { create: { kata, due: '2020-01-01T12:00' } },
      memberships: { create: learners.map(({ id }) => ({ accountId: id, role: 'learner' as const })) },
      excuses: { create: { accountId: learners[0]!.id, assignment: kata, excusedAt: new Date() } },
    },
  });
  const kinds = learners.map(async (learner) => (await selectProgress(learner)).course.dates[kata]?.kind);
  expect(await Promise.all(kinds)).toEqual(['excused', 'late']);
});

it.each([
  ['PST', 'America/Los_Angeles', '2027-06-16T06:59Z'],
  ['IST', 'Asia/Kolkata', '2027-06-15T18:29Z'],
  ['EST', 'America/New_York', '2027-06-16T03:59Z'],
  ['bst', 'Europe/London', '2027-06-15T22:59Z'],
  ['Mars/Olympus', 'UTC', '2027-06-15T23:59Z'],
])('a cohort stored with the time zone %s reads its dates in %s', async (timeZone, zone, instant) => {
  const learner = await someActor();
  const instructor = await someActor();
  const members = [
    { accountId: learner.id, role: 'learner' as const },
    { accountId: instructor.id, role: 'instructor' as const },
  ];
  const { id } = await database().cohort.create({
    data: {
      name: 'Spring',
      timeZone,
      joinCode: randomUUID(),
      assignments: { create: { kata, due: '2027-06-15T23:59' } },
      memberships: { create: members },
    },
  });
  const atMs = Date.parse(instant);
  expect((await selectProgress(learner, new Date('2027-06-01T00:00Z'))).course.dates[kata]).toMatchObject({
    atMs,
    zone,
  });
  expect((await selectOptionalBoard(instructor, id))!.columns.map(({ due }) => due)).toContainEqual(
    expect.objectContaining({ atMs }),
  );
  expect((await readCourse(database(), id)).zone).toBe(zone);
});
