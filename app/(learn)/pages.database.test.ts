import { expect, it, vi } from 'vitest';
import { levelSets } from '#content/level-sets.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { keepWin } from '#server/work/level/wins.ts';
import { cohortOf, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import HomePage from './(home)/katas/page.tsx';
import LevelPage from './break-it/[kata]/[level]/page.tsx';
import BreakItPage from './break-it/page.tsx';
import ConceptPage from './concepts/[id]/page.tsx';
import GuidePage from './help/[guide]/page.tsx';
import JoinCodePage from './join/[code]/page.tsx';
import StandingPage from './standing/page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

it('the standing page says which attempts count, and why the others don’t', async () => {
  const learner = await someActor();
  const counted = await pastAttempt(learner);
  await judged(counted, 12, pass);
  await judged(await pastAttempt(learner), 10, failure);
  await judged(await pastAttempt(learner), 11, failure);
  await judged(await pastAttempt(learner, untimed), 13, pass);
  await judged(await pastAttempt(learner, { end: 'expired' }), 25, pass);
  await judged(await pastAttempt(learner, { mode: 'from_memory', end: 'abandoned' }), 14, pass);

  const page = await readPage(StandingPage, learner);
  expect(page.each('li').filter((line) => /^[\w ]+ Attempt \d:/.test(line))).toEqual([
    'Passed Attempt 1: TypeScript, within the limit',
    'Given up Attempt 6: from memory, TypeScript, ended early',
    'Solved Attempt 5: TypeScript, in overtime',
    'Solved Attempt 4: TypeScript, in practice',
    'Failed Attempt 3: not passed',
  ]);
  expect(page.targetsOf('1 more in your history')).toEqual(['/attempts']);
  expect(page.targetsOf('Attempt 1')).toEqual([`/attempts/${counted.id}`]);
  expect(page.text).toMatch(/from memory\. 1 of 2 .*Not yet/);
  expect(page.text).not.toContain('Create record');
  expect(page.targetsOf('in Python')).toEqual(['/katas/logical-clocks?start=timed&language=python']);
});

it('Progress shows what home shows of each kata: practice, optional katas, bonuses and wins', async () => {
  const learner = await someActor();
  const kata = 'raft-election';
  await judged(await pastAttempt(learner, { kata, ...untimed }), 5, { ...pass, bonus: ['partition-majority-elects'] });
  await judged(await pastAttempt(learner, { kata: 'raft-log' }), 5, pass);
  await keepWin(learner.id, kata, levelSets.find((set) => set.kata === kata)!.levels[0]!.id, ['wait']);
  for (const page of [StandingPage, HomePage]) {
    const { each, html } = await readPage(page, learner);
    const rowOf = (title: string) => each('li').find((row) => row.includes(title));
    expect(rowOf('Raft leader')).toMatch(
      /Solved: done In time: not yet .* Bonus: Raft’s 2–3 partition Break it: 1 of 8$/,
    );
    expect(rowOf('Raft log')).toContain('Solved: done In time: done From memory: not yet');
    expect(html).toContain('node node-solved');
  }
});

it('the standing page says who must judge a waiting text', async () => {
  const alone = await someActor();
  const taught = await learnerIn(await cohortOf(await someActor()));
  for (const learner of [alone, taught]) await writtenBy(learner);
  expect((await readPage(StandingPage, alone)).text).toMatch(
    /To check .*Waiting Raft leader election: “A leader .*” Ready to check/,
  );
  expect((await readPage(StandingPage, taught)).text).toMatch(
    /In review .*Waiting Raft leader election: “A leader .*” Awaiting review/,
  );
});

it('a learner who meets every requirement can create a record, and then finds its link', async () => {
  const learner = await someActor();
  const { argument } = await completeAlone(learner);
  const page = await readPage(StandingPage, learner);
  expect(page.each('button')).toEqual(['Create record']);
  expect(page.targetsOf('your argument')).toEqual([`/writings/${argument}`]);
  expect(page.text).toContain('GitHub, 21 October 2018: Self-checked and accepted');
  await database().completionRecord.create({
    data: { accountId: learner.id, token: 'mine', name: 'Ada', evidence: {}, issuedAt: new Date(0) },
  });
  expect((await readPage(StandingPage, learner)).targetsOf('Your record')).toEqual(['/records/mine']);
});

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
  expect(page.targetsOf('Lamport and vector clocks')).toEqual(['/katas/logical-clocks']);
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
