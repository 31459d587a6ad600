import { expect, it, vi } from 'vitest';
import { levelSets } from '#content/level-sets.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { startClock } from '#server/work/level/testing/player.ts';
import { cohortOf, learnerIn } from '#server/work/review/testing/classroom.ts';
import LevelPage from './break-it/[kata]/[level]/page.tsx';
import BreakItPage from './break-it/page.tsx';
import ConceptPage from './concepts/[id]/page.tsx';
import GuidePage from './help/[guide]/page.tsx';
import JoinCodePage from './join/[code]/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

it('Learn suggests the first level that isn’t won, and leads to a clock that closes others', async () => {
  const learner = await someActor();
  const kata = 'raft-election';
  await startClock(learner, 'payments-on-redis', 'timed');
  const level = levelSets.find((set) => set.kata === kata)!.levels[0]!.id;
  await database().win.create({
    data: {
      accountId: learner.id,
      kata,
      level,
      moves: ['a'],
      moveCount: 1,
      wonAt: new Date(0),
      firstWonAt: new Date(0),
    },
  });
  const page = await readPage(BreakItPage, learner);
  expect(page.text).toMatch(/1 of 8 won ?Play level 2.*Closed ?Continue attempt/);
  expect(page.targetsOf('Continue attempt: Payments')).toEqual(['/katas/payments-on-redis']);
  expect(page.targetsOf('Play level 2: Raft')).toEqual(['/break-it/raft-election/2']);
  expect(page.text).not.toContain('your instructors');
  expect((await readPage(LevelPage, learner, { params: { kata, level: '2' } })).text).toContain('level 2 of 8');
  await expect(
    readPage(LevelPage, learner, { params: { kata: 'idempotent-payments', level: '1' } }),
  ).rejects.toHaveProperty('digest', expect.stringContaining(';/learn;'));
});

it('Help hides a page that quotes rules during a from-memory attempt', async () => {
  const learner = await someActor();
  const read = async () => (await readPage(GuidePage, learner, { params: { guide: 'verdicts' } })).text;
  expect(await read()).not.toContain('This page quotes some of the katas’ rules');
  await startClock(learner, 'logical-clocks', 'from_memory');
  expect(await read()).toContain('This page quotes some of the katas’ rules');
});

it('a concept links to its neighbours and to the kata that drills it', async () => {
  const page = await readPage(ConceptPage, await someActor(), { params: { id: 'vector-clocks' } });
  expect(page.targetsOf('Happens-before and Lamport clocks')).toContain('/concepts/happens-before');
  expect(page.each('nav')[0]).toMatch(/^All concepts Happens-before .*Physical clocks and skew$/);
  expect(page.targetsOf('Lamport and vector clocks')).toContain('/katas/logical-clocks');
  expect(page.text).toContain('You haven’t been asked about this concept yet.');
});

it('a join link says what instructors will see, and doesn’t ask a member again', async () => {
  const id = await cohortOf(await someActor());
  await database().cohort.update({ where: { id }, data: { joinCode: 'BCDF2345' } });
  const read = (reader: Actor, code: string) => readPage(JoinCodePage, reader, { params: { code } });
  const newcomer = await someActor();
  expect((await read(newcomer, 'BCDF2345')).text).toMatch(
    /Join Autumn\? Taught by Somebody\. .*Your grades stay .*your name and email address .*was pasted .*Join cohort/,
  );
  expect((await read(newcomer, 'BCDF2346')).targetsOf('Try another code')).toEqual(['/join']);
  expect((await read(await learnerIn(id), 'BCDF2345')).each('h1')).toEqual(['Autumn']);
});
