/** A whole class takes this way in the same minute, so each further statement needs a good reason. */
import { expect, it, onTestFinished, vi } from 'vitest';
import ExamPage from '#app/exam/page.tsx';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examKata, examMinute, storeExam, storeSitting } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { start as startAttempt } from '#server/work/attempt/requests.ts';
import RootPage from './(home)/page.tsx';
import WorkbenchPage from './katas/[slug]/page.tsx';

const caches = vi.hoisted((): Map<string, unknown>[] => []);

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
// React's own cache works only in Next's renderer.
vi.mock('react', async (original) => ({
  ...(await original<object>()),
  cache(read: (...given: unknown[]) => unknown) {
    const known = new Map<string, unknown>();
    caches.push(known);
    return (...given: unknown[]) => {
      const key = JSON.stringify(given);
      if (!known.has(key)) known.set(key, read(...given));
      return known.get(key);
    };
  },
}));

withServerDatabase();

const kata = 'raft-election';

async function countStatements(learner: Actor, page: Parameters<typeof readPage>[0], slug = kata): Promise<number> {
  for (const known of caches) known.clear();
  return (await statementsOf(() => readPage(page, learner, { params: { slug } }))).length;
}

async function newcomer(): Promise<{ learner: Actor; cohortId: string }> {
  const learner = await someActor();
  const { id: cohortId, createdAt } = await database().cohort.create({
    data: { name: 'A hall', joinCode: learner.id },
  });
  const agreed = { sharesSince: createdAt, gradesStaySince: createdAt };
  await database().membership.create({ data: { cohortId, accountId: learner.id, role: 'learner', ...agreed } });
  return { learner, cohortId };
}

it('the three pages of a lesson’s way to the editor take 23 statements', async () => {
  const { learner } = await newcomer();
  const home = await countStatements(learner, RootPage);
  const start = await countStatements(learner, WorkbenchPage);
  await startAttempt(learner, { kata, mode: 'timed' });
  expect({ home, start, editor: await countStatements(learner, WorkbenchPage) }).toEqual({
    home: 5,
    start: 9,
    editor: 9,
  });
});

it('the three pages of an exam’s way to the editor take 17 statements', async () => {
  vi.useFakeTimers({ now: examMinute(1), toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const { learner, cohortId } = await newcomer();
  await storeExam(cohortId);
  const home = await countStatements(learner, RootPage);
  const start = await countStatements(learner, ExamPage);
  await storeSitting(learner, cohortId);
  expect({ home, start, editor: await countStatements(learner, WorkbenchPage, examKata) }).toEqual({
    home: 5,
    start: 4,
    editor: 8,
  });
});
