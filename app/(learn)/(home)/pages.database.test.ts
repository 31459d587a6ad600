import { expect, it, vi } from 'vitest';
import { findKata, folderKatas } from '#content/catalogue.ts';
import { readShippedMaterial } from '#content/kata-files/material.ts';
import { levelSets } from '#content/level-sets.ts';
import { failedAtStep } from '#contract/testing/verdicts.ts';
import { withClock } from '#domain/clock.ts';
import { examMinute, storeExam } from '#server/testing/exam.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { someClass } from '#server/work/announcement/testing/class.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { keepWin } from '#server/work/level/wins.ts';
import { cohortOf, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import RootPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const clocks = 'Lamport and vector clocks';

async function readHome(reader: Actor) {
  const page = await readPage(RootPage, reader);
  /** A course's row comes before the map's card. */
  const rowOf = (title: string) => page.each('li').find((row) => row.startsWith(title));
  return { ...page, rowOf };
}

it('the home page invites a new learner to practise the first kata', async () => {
  const home = await readHome(await someActor());
  expect(home.each('h2')).toContain(`Start with ${clocks}`);
  expect(home.targetsOf('Open kata')).toEqual(['/katas/logical-clocks?start=practice']);
  expect(home.text).toContain('It is the first in the track “Time and order”.');
  expect(home.text).not.toMatch(/Solved|In time|cohort|review|requirement|Set up this installation/);
  expect(home.targetsOf('Raft leader election')).toEqual(['/katas/raft-election']);
  expect(home.rowOf('Raft leader')).toMatch(/Required 60 min Also on etcd or on ZooKeeper ?Break it: 8 levels$/);
  expect(home.rowOf('Paxos')).toBe(`Paxos ${findKata('paxos')!.summary} 90 min · Builds on Raft leader election`);
  expect(home.each('li').filter((card) => card.includes('Required'))).toHaveLength(4);
});

it('a visitor sees the same map', async () => {
  const visitor = await readPage(RootPage, null);
  const learner = await readHome(await someActor());
  expect(visitor.each('h3')).toEqual(learner.each('h3'));
  expect(visitor.each('li').slice(-learner.each('li').length)).toEqual(learner.each('li'));
});

it('a solved kata shows its marks, bonuses and wins, and its track counts it', async () => {
  const learner = await someActor();
  const kata = 'raft-election';
  await judged(await pastAttempt(learner, { kata, ...untimed }), 5, { ...pass, bonus: ['partition-majority-elects'] });
  await judged(await pastAttempt(learner, { kata: 'raft-log' }), 5, pass);
  await keepWin(learner.id, kata, levelSets.find((set) => set.kata === kata)!.levels[0]!.id, ['wait']);
  const home = await readHome(learner);
  expect(home.rowOf('Raft leader')).toMatch(
    /Solved: done In time: not yet .* Bonus: Raft’s 2–3 partition Break it: 1 of 8/,
  );
  expect(home.rowOf('Raft log')).toContain('Solved: done In time: done From memory: not yet');
  expect(home.rowOf('Paxos')).not.toContain('Solved');
  expect(home.text).toMatch(/Next: Paxos .*It comes next in the track “Consensus”.*Consensus ?2 of 4 solved/);
});

it('the home page leads from a failure to its counterexample', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner);
  const id = await judged(attempt, 5, failure);
  const home = await readHome(learner);
  expect(home.text).toContain('Your last verdict: Broke “Title of order”.');
  expect(home.targetsOf('Step through the counterexample')).toEqual([`/submissions/${id}`]);
});

it('the home page names the step to go on with, and shows a counterexample only once that was tried', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner, untimed);
  const { steps } = await readShippedMaterial(attempt.kata);
  const verdict = failedAtStep(1, [steps.length - 2, 1, 1]);
  const headway = `1 of ${steps.length} steps passed.`;
  await judged(attempt, 1, verdict, { source: Buffer.from('let one;') });
  const gained = await readHome(learner);
  expect(gained.text).toContain(`${headway} Go on with step 2: ${steps[1]!.title}.`);
  expect(gained.html).not.toContain('counterexample');

  const id = await judged(attempt, 2, verdict, { source: Buffer.from('let one, two;') });
  const tried = await readHome(learner);
  expect(tried.text).toContain(`${headway} Your last verdict: Headline of step.`);
  expect(tried.targetsOf('Step through the counterexample')).toEqual([`/submissions/${id}`]);
});

it('a first pass in practice shows as progress, and on a later day offers a timed attempt beside the next kata', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, { mode: 'practice' }), 7, pass);
  const home = await readHome(learner);
  expect(home.rowOf(clocks)).toContain('Solved: done In time: not yet');
  expect(home.targetsOf('Timed, 20 min')).toEqual(['/katas/logical-clocks?start=timed']);
  expect(home.text).toMatch(/Next: Causal broadcast.*Due for a repeat Solve “Lamport and vector clocks” again/);
  // A folder's title and summary are its author's.
  const ours = folderKatas.reduce((text, kata) => text.replace(kata.title, '').replace(kata.summary, ''), home.text);
  expect(ours).not.toMatch(/Not met|0 of 5|count/);
});

it('an attempt on a service shows on its kata’s card', async () => {
  const learner = await someActor();
  await startClock(learner, 'election-on-etcd', 'timed');
  const home = await readHome(learner);
  expect(home.rowOf('Raft')).toMatch(/etcd: In progress until /);
  expect(home.targetsOf('Continue')).toEqual(['/katas/election-on-etcd']);
});

it('a card offers the pass that its kata still needs, until a clock runs again', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner), 12, pass);
  await judged(await pastAttempt(learner), 14, pass);
  const home = await readHome(learner);
  expect(home.rowOf(clocks)).toContain('In time: done From memory: not yet');
  expect(home.targetsOf(`From memory, 20 min: ${clocks}`)).toEqual(['/katas/logical-clocks?start=from-memory']);

  await startClock(learner, 'logical-clocks', 'timed');
  const running = await readHome(learner);
  expect(running.text).toContain(`Now: ${clocks} Attempt 3 is open`);
  expect(running.targetsOf('Continue')).toEqual(['/katas/logical-clocks']);
  expect(running.rowOf(clocks)).toContain('In progress');
  expect(running.text).not.toContain('From memory, 20 min');
});

it('the home page lists a course by date above the map, with its points', async () => {
  const cohortId = await cohortOf();
  await database().assignment.createMany({
    data: [
      { cohortId, kata: 'logical-clocks', points: 10, due: '2020-01-01T09:00' },
      { cohortId, kata: 'raft-election', points: 25 },
      { cohortId, kata: 'idempotent-payments', points: 5, opens: '2999-01-01T09:00', locked: true },
      { cohortId, kata: 'outage-postmortem', isSet: false },
      { cohortId, kata: 'election-on-etcd', points: 3 },
    ],
  });
  const learner = await learnerIn(cohortId);
  for (const kata of ['raft-election', 'election-on-etcd']) await judged(await pastAttempt(learner, { kata }), 5, pass);
  const home = await readHome(learner);
  expect(home.text).toMatch(/Your course: Autumn 3 of 43 points Due next .*Later .*All katas, by track/);
  expect(home.each('h4').slice(0, 4)).toEqual([
    clocks,
    'Idempotent payments API',
    'Raft leader election',
    'Leader election on etcd',
  ]);
  expect(home.rowOf(clocks)).toMatch(/Late ?was due.*10 points/);
  expect(home.rowOf('Raft')).toMatch(/Still missing: the one-sentence explanation.*0 of 25 points/);
  expect(home.rowOf('Leader election on etcd')).toContain('3 of 3 points');
  expect(home.rowOf('Idempotent payments API')).toMatch(/Locked until.*5 points/);
  expect(home.text).not.toMatch(/Share your work|Required/);
});

it('a default cohort’s home lists its four katas without dates or headings', async () => {
  const home = await readHome(await learnerIn(await cohortOf()));
  expect(home.text).toContain(`Your course: Autumn 0 of 4 points ${clocks} 1 point Raft`);
  expect(home.text).not.toMatch(/Due next|Later|Past|Still missing/);
  expect(home.text).toContain('The four Required katas');
});

it('an open exam says so in its own row, and not in that of homework on its kata', async () => {
  const cohortId = await cohortOf();
  const learner = await learnerIn(cohortId);
  await storeExam(cohortId, { title: 'Midterm', kata: 'raft-election', number: 2, examNamed: true });
  const home = await withClock(examMinute(5), () => readHome(learner));
  expect(home.rowOf('Midterm')).toContain('Exam open');
  expect(home.rowOf('Raft leader election')).not.toContain('Exam open');
});

it('the home page gives the reasons for adjustments, except during an attempt from memory', async () => {
  const cohortId = await cohortOf();
  const learner = await learnerIn(cohortId);
  const about = { cohortId, accountId: learner.id, assignment: 'logical-clocks', fraction: 0 };
  await database().adjustment.createMany({
    data: [
      { ...about, points: 0, reason: 'Replaced', createdAt: new Date(1) },
      { ...about, points: 0.75, reason: 'Only the merge was wrong', createdAt: new Date(2) },
      { ...about, due: '2999-01-01T09:00', reason: 'Ill', createdAt: new Date(3) },
    ],
  });
  const home = await readHome(learner);
  expect(home.text).toContain('Your course: Autumn 0.75 of 4 points');
  expect(home.rowOf(clocks)).toMatch(
    /further work doesn’t change them. Reason: “Only the merge was wrong” Your own due time is .*09:00.*Reason: “Ill”.*0.75 of 1 point/,
  );
  expect(home.text).not.toContain('Replaced');

  await startClock(learner, 'logical-clocks', 'from_memory');
  const hidden = (await readHome(learner)).rowOf(clocks);
  expect(hidden).toContain('An instructor set your points');
  expect(hidden).not.toContain('Reason');
});

it('a learner who finished alone is led to their record, and on through their track', async () => {
  const learner = await someActor();
  await completeAlone(learner);
  const alone = await readHome(learner);
  expect(alone.text).toMatch(/5 of 5 ?requirements met/);
  expect(alone.each('h2')).toContain('You have met the completion standard');
  expect(alone.targetsOf('Get your record of completion')).toEqual(['/standing#record']);
  expect(alone.text).toMatch(/Next: .* the track “/);

  await database().completionRecord.create({
    data: { accountId: learner.id, token: 'mine', name: 'Ada', evidence: {}, issuedAt: new Date(0) },
  });
  expect((await readHome(learner)).targetsOf('View your record of completion')).toEqual(['/records/mine']);
});

it('the home page shows a cohort’s notice, and asks a learner who doesn’t share yet', async () => {
  const taught = await someClass();
  await taught.post('We meet in room 4.');
  const learner = await taught.admit();
  await writtenBy(learner);
  const home = await readHome(learner);
  expect(home.text).toContain('We meet in room 4. Notice for Autumn');
  expect(home.text).toContain('Share your work, and let your grades stay with Autumn?');
  expect(home.rowOf('Raft')).toContain('Awaiting review since');
});

it('an instructor lands on their cohort, unless they still have the installation to set up', async () => {
  // The checklist belongs to an installation without learners.
  await database().membership.deleteMany();
  const instructor = await someActor();
  const operator = await someActor(true);
  const cohort = await cohortOf(instructor, operator);
  await expect(readHome(instructor)).rejects.toHaveProperty('digest', expect.stringContaining(`;/cohorts/${cohort};`));
  const home = await readHome(operator);
  expect(home.targetsOf('Set up this installation')).toEqual(['/installation']);
  expect(home.text).toContain(`Start with ${clocks}`);
  expect(home.text).not.toContain('Appoint instructors');
});
