import { expect, it, vi } from 'vitest';
import { selectTask } from '#app/(learn)/break-it/[kata]/[level]/_level/select-task.ts';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { startClock, withPass } from '#server/work/level/testing/player.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import { renderOpening } from './[slug]/_opening/render-opening.tsx';
import WorkbenchPage from './[slug]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
vi.mock('./[slug]/_opening/render-opening.tsx', { spy: true });
withServerDatabase();

const raft = 'raft-election';
const etcd = 'election-on-etcd';
const read = (reader: Actor, href = '/') => readPage(WorkbenchPage, reader, { params: { slug: raft }, href });

it('a beginner meets the idea, the level and the folded task, and a pass folds the first two instead', async () => {
  const learner = await someActor();
  const page = await read(learner, '/?start=practice');
  expect(page.each('h2').slice(0, 3)).toEqual(['The idea', expect.stringMatching(/^Break it: /), 'Task']);
  expect(page.targetsOf('Play')).toEqual(['/break-it/raft-election/1']);
  const folds = page.each('summary').join();
  expect(folds).toMatch(/The whole task.*Contract.*Hints.*Other modes and languages/);
  expect(folds).not.toContain('The idea');
  const later = (await read(await withPass(learner, raft))).each('summary').join();
  expect(later).toContain('The idea');
  expect(later).not.toMatch(/The whole task|Other modes/);
});

it('a cohort that closes the levels still shows the idea', async () => {
  const page = await read(await learnerIn(await cohortOf()));
  expect(page.each('h2').slice(0, 2)).toEqual(['The idea', 'Task']);
});

it('a kata without an opening leads with its summary, and folds its task too', async () => {
  const cohortId = await cohortOf();
  const files = new Map([...zebraFolder()].filter(([name]) => name !== 'opening.md'));
  const slug = await addOwnKata(database(), cohortId, files);
  await database().assignment.create({ data: { cohortId, kata: slug, title: 'Zebras' } });
  const { text } = await readPage(WorkbenchPage, await learnerIn(cohortId), { params: { slug } });
  expect(text).toMatch(/The idea Count the zebras on every node\..*The whole task.*Start practice/);
});

it('open practice shows the opening only if the address asks for the start page', async () => {
  const learner = await someActor();
  await someAttempt(database(), learner.id, { kata: raft });
  vi.mocked(renderOpening).mockClear();
  await read(learner);
  expect(renderOpening).not.toHaveBeenCalled();
  expect((await read(learner, '/?about')).text).toMatch(/Your practice is open.*The idea.*Continue practice/);
  expect((await read(learner, '/?start=timed&language=javascript')).checked()).toEqual(['javascript', 'timed']);
});

it.each(['timed', 'from_memory'] as const)('no address brings the opening into a %s attempt', async (mode) => {
  const learner = await someActor();
  await startClock(learner, raft, mode);
  vi.mocked(renderOpening).mockClear();
  expect((await read(learner, '/?about&start=practice')).text).toContain('left of');
  expect(renderOpening).not.toHaveBeenCalled();
});

it('a level leads to the task that the player came from, if it is in the family and has no pass', async () => {
  const learner = await someActor();
  for (const from of [undefined, 'logical-clocks', '../settings', [etcd]])
    expect(await selectTask(learner, raft, from)).toBe(raft);
  await withPass(learner, raft);
  expect(await selectTask(learner, raft, undefined)).toBeNull();
  expect(await selectTask(learner, raft, etcd)).toBe(etcd);
});
