// @slow
import { expect, it, vi } from 'vitest';
import { folderKatas } from '#content/catalogue.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import WorkbenchPage from './[slug]/page.tsx';
import PassedPage from './[slug]/passed/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const slug = 'quorum-register';

it.each(folderKatas)('$slug has a page with its rules, and solutions after a pass', async (kata) => {
  const learner = await someActor();
  const params = { slug: kata.slug };
  expect((await readPage(WorkbenchPage, learner, { params })).text).toContain('Rules what the judge checks');
  await judged(await pastAttempt(learner, { kata: kata.slug }), 5, pass);
  const passed = await readPage(PassedPage, learner, { params });
  expect(passed.each('figcaption')).toHaveLength(2);
  expect(passed.text).not.toMatch(/highlighted|Compare the whole files/);
});

it('a folder’s opening is a text with links to the glossary, and an execution to step through', async () => {
  const page = await readPage(WorkbenchPage, await someActor(), { params: { slug } });
  expect(page.each('h2').slice(0, 2)).toEqual(['The idea', 'Task']);
  expect(page.targets).toContain('/concepts/quorums');
  expect(page.text).toContain('Replication · A quorum register');
  expect(page.text).toContain('Next event');
});

it('an attempt from memory hides a folder’s prompt and its fine print', async () => {
  const learner = await someActor();
  await startClock(learner, slug, 'from_memory');
  const { text } = await readPage(WorkbenchPage, learner, { params: { slug } });
  expect(text).toContain('left of');
  expect(text).not.toMatch(/linearizable|what the judge checks/);
});
