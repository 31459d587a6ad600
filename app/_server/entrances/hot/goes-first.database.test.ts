import { expect, test, vi } from 'vitest';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionCookie, sessionSecret } from '#server/requests/session/session-cookie.ts';
import { sealToken } from '#server/requests/session/session-token.ts';
import { sessionFor, someActor, withServerDatabase } from '#server/testing/database.ts';
import { storeSitting } from '#server/testing/exam.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import { firstPerAccount, inItsTurn } from './goes-first.ts';

withServerDatabase();

/** The request stays under way `until` then. */
async function goesFirst(actor: Actor, until?: Promise<void>): Promise<boolean> {
  vi.stubEnv('NEXTAUTH_SECRET', 'a secret');
  const cookies = `${sessionCookie().name}=${await sealToken(sessionFor(actor)!, sessionSecret())}`;
  return new Promise((resolve) => {
    void inItsTurn(cookies, async (isFirst) => {
      resolve(isFirst);
      await until;
    });
  });
}

test('only an examinee and their instructor go first, and only while the exam runs', async () => {
  const instructor = await someActor();
  const stranger = await someActor();
  await cohortOf(stranger);
  const cohort = await cohortOf(instructor);
  const examinee = await learnerIn(cohort);
  const people = [examinee, instructor, await learnerIn(cohort), stranger];
  const askAll = () => Promise.all(people.map((person) => goesFirst(person)));
  const { id } = await storeSitting(examinee, cohort);
  expect(await askAll()).toEqual([true, true, false, false]);
  await database().attempt.update({ where: { id }, data: { endedAt: new Date(), end: 'handed_in' } });
  expect(await askAll()).toEqual([false, false, false, false]);
});

test('one examinee cannot fill the front of the line', async () => {
  const examinee = await someActor();
  await storeSitting(examinee, await cohortOf());
  const answered = Promise.withResolvers<void>();
  for (let count = 0; count < firstPerAccount; count += 1)
    expect(await goesFirst(examinee, answered.promise)).toBe(true);
  expect(await goesFirst(examinee)).toBe(false);
  answered.resolve();
  expect(await goesFirst(examinee)).toBe(true);
});
