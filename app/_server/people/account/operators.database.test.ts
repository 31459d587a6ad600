import { expect, it } from 'vitest';
import { dismissOperator, makeOperator } from '#domain/account/operators.ts';
import { database } from '#server/database.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { listPeople } from './people.ts';

withServerDatabase();

const operators = async (...ids: string[]): Promise<number> =>
  database().account.count({ where: { id: { in: ids }, operator: true, removedAt: null } });

it('an operator can appoint a second one, who may dismiss the first', async () => {
  const olga = await someActor(true);
  const lin = await someActor();
  expect(await makeOperator(database(), lin.id, olga.id)).toEqual({ kind: 'done' });
  expect(await makeOperator(database(), lin.id, olga.id)).toMatchObject({ kind: 'refused' });
  expect(await dismissOperator(database(), olga.id, lin.id)).toEqual({ kind: 'done' });
  expect(await makeOperator(database(), olga.id, olga.id)).toMatchObject({ kind: 'refused' });
  const kept = await database().change.findMany({ where: { byId: { in: [olga.id, lin.id] } }, orderBy: { id: 'asc' } });
  expect(kept).toMatchObject([
    { kind: 'operator-made', byId: olga.id, aboutId: lin.id },
    { kind: 'operator-dismissed', byId: lin.id, aboutId: olga.id },
  ]);
});

it('a removed or demo account cannot become an operator', async () => {
  const removed = await someActor();
  const demo = await someActor();
  await database().account.update({ where: { id: removed.id }, data: { removedAt: new Date() } });
  await database().account.update({ where: { id: demo.id }, data: { demo: true } });
  for (const { id } of [removed, demo])
    expect(await makeOperator(database(), id, null)).toMatchObject({ kind: 'refused' });
});

it.each([
  ['dismiss', (id: string, by: string) => dismissOperator(database(), id, by)],
  ['remove', (id: string, by: string) => removeAndEndSessions(database(), id, by)],
])('one operator remains if two %s each other at the same moment', async (_what, end) => {
  const olga = await someActor(true);
  const otto = await someActor(true);
  await Promise.all([end(olga.id, otto.id), end(otto.id, olga.id)]);
  expect(await operators(olga.id, otto.id)).toBe(1);
});

it('the People page lists 600 people in parts, and finds each with their cohort role', async () => {
  const olga = await someActor(true);
  const ines = await someActor();
  const names = Array.from({ length: 600 }, (_, index) => `Learner ${index + 1}`);
  await database().account.createMany({
    data: names.map((name, index) => ({ name, email: `learner-${index + 1}@class.test`, passwordHash: '' })),
  });
  const { id: cohortId } = await database().cohort.create({ data: { name: 'Class', joinCode: 'PEOPLE' } });
  await database().membership.create({ data: { cohortId, accountId: ines.id, role: 'instructor' } });

  const page = await listPeople(olga, { find: 'class.test', most: 50 });
  expect(page.found).toBe(600);
  expect(page.rows.map(({ name }) => name)).toEqual(names.slice(0, 50));
  const roles = async (find: string) => (await listPeople(olga, { find, most: 50 })).rows.map(({ role }) => role);
  expect(await roles(olga.email)).toEqual(['Operator']);
  expect(await roles(ines.email)).toEqual(['Instructor']);
  expect(await roles('learner-600@')).toEqual(['Learner']);
  await expect(listPeople(ines, { find: '', most: 50 })).rejects.toThrow();
});
