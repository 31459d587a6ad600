/** Each statement costs the site CPU time, and a class opens these pages many times a second. */
import { expect, it } from 'vitest';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, kata, saved, started, startedAt } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectLearnerWork } from '../standing/testing/own-work.ts';
import { completeAlone } from '../standing/testing/self-assessed.ts';
import { selectPracticeWork } from './kata-texts.ts';

withServerDatabase();

const count = async (read: () => Promise<unknown>): Promise<number> => (await statementsOf(read)).length;

/** A page reads these once for all its queries, but React's cache is off here. */
const hidings = 1;
const attempts = 1;

/** A learner in the middle of an attempt that has a draft, a hint and extra time. */
async function learnerAtWork(): Promise<Actor> {
  const actor = await someActor();
  await someAttempt(database(), actor.id, { startedAt, endedAt: startedAt, end: 'abandoned' });
  const { id: attemptId } = await started(actor, 'timed');
  const at = after(startedAt, 1000);
  await saved(actor, attemptId, at);
  await database().hintUse.create({ data: { attemptId, hint: 1, openedAt: at } });
  await database().grant.create({ data: { attemptId, minutes: 5, grantedById: actor.id, grantedAt: at } });
  return actor;
}

it('a page reads an open attempt with its draft, hints, extra time and work in three statements', async () => {
  const actor = await learnerAtWork();
  expect(await selectOpenAttempt(asViewer(actor), kata)).toMatchObject({
    draft: { revision: 1, source: 'a draft' },
    hintsOpened: [1],
    minutesGranted: [{ minutes: 5, by: actor.name, at: after(startedAt, 1000) }],
    work: { language: 'typescript', sources: { typescript: 'a draft' } },
  });
  expect(await count(() => selectOpenAttempt(asViewer(actor), kata))).toBe(3 + hidings);
});

it('a page reads the work in all languages in one statement, and a list of attempts in three', async () => {
  const actor = await learnerAtWork();
  expect(await count(() => selectPracticeWork(actor, kata))).toBe(1 + hidings + attempts);
  expect(await count(() => listAttempts(asViewer(actor), { limit: 40 }))).toBe(3);
});

it('a page reads a learner’s cohorts in one statement and their work in one, even with texts', async () => {
  const actor = await learnerAtWork();
  expect(await count(() => listOwnMemberships(actor.id))).toBe(1);
  expect(await count(() => selectLearnerWork(actor))).toBe(1);
  const graduate = await someActor();
  await completeAlone(graduate);
  expect(await count(() => selectLearnerWork(graduate))).toBe(1);
});
