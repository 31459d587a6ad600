import { expect, it, vi } from 'vitest';
import { dayMs } from '#contract/time-units.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { makeRecord } from '#server/summaries/record/records.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeExam } from '#server/testing/exam.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { cohortOf, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import { practiseTrack } from '#server/work/standing/testing/solved-track.ts';
import StandingPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

it('a newcomer’s Progress explains each section, and links to each required kata', async () => {
  const { each, text, html, targetsOf } = await readPage(StandingPage, await someActor());
  expect(each('h2')).toEqual(['The completion standard', 'Records', 'What to repeat', 'Fluent']);
  expect(targetsOf('Open kata')).toEqual(
    ['logical-clocks', 'raft-election', 'idempotent-payments'].map((kata) => `/katas/${kata}?start=practice`),
  );
  expect(targetsOf('Choose an incident')).toEqual(['/katas/outage-postmortem']);
  expect(targetsOf('Explain')).toEqual([]);
  expect(text).toMatch(/Record of completion 0 of 5 requirements met Time and order 0 of 4 .*Nothing yet\./);
  expect(each('button')).toEqual([]);
  for (const id of ['record', 'records']) expect(html).toContain(`id="${id}"`);
});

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
});

it('each requirement links to the work that advances it', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, { kata: 'raft-election', ...untimed }), 5, pass);
  const { targetsOf, html } = await readPage(StandingPage, learner);
  expect(targetsOf('Timed, 60 min')).toEqual(['/katas/raft-election?start=timed']);
  expect(targetsOf('Explain Raft leader election')).toEqual(['/explanations/raft-election']);
  expect(html).toContain('node node-solved');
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

it('Progress says what a cohort counts, if that is less', async () => {
  const learner = await learnerIn(await cohortOf(await someActor()));
  expect((await readPage(StandingPage, learner)).text).not.toContain('In a cohort');
  await completeAlone(learner);
  expect((await readPage(StandingPage, learner)).text).toMatch(
    /5 of 5 met .*3 of 5 in .*an instructor has to accept your written work\. 6 texts are awaiting review\./,
  );
});

it('a track offers its record once each kata is solved as a whole, and shows it apart from the others', async () => {
  const learner = await someActor();
  const row = async () => (await readPage(StandingPage, learner)).each('li').find((one) => one.startsWith('Time and'));
  await practiseTrack(learner, 'time', ['logical-clocks']);
  await judged(await pastAttempt(learner, { mode: 'from_memory' }), 5, { ...pass, part: 'process' });
  expect(await row()).toBe(
    'Time and order 3 of 4 katas solved Still to solve: Lamport and vector clocks (you have passed only a part)',
  );
  expect(await makeRecord(learner, 'time')).toMatchObject({ kind: 'refused' });
  await judged(await pastAttempt(learner, untimed), 5, pass);
  expect(await row()).toBe('Time and order 4 of 4 katas solved Create record');
  await makeRecord(learner, 'time');
  expect(await row()).toMatch(/Your record .*Copy link ?Withdraw$/);
  expect((await readPage(StandingPage, learner)).targetsOf('Your record')).toHaveLength(1);
});

it('Progress lists the solved katas by when they are due, and folds all but five', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, { kata: 'raft-log' }), 5, pass);
  await judged(await pastAttempt(learner, { kata: 'paxos', ...untimed }), 5, pass);
  await judged(await pastAttempt(learner, { kata: 'map-reduce' }), 5, failure);
  const read = () => withClock(new Date(Date.UTC(2020, 2, 1) + 5 * dayMs), () => readPage(StandingPage, learner));
  const page = await read();
  expect(page.each('li').filter((line) => line.includes(' Due '))).toEqual([
    expect.stringMatching(/^Paxos Due now From memory, \d+ min/),
    expect.stringMatching(/^Raft log.* Due in 4 days From memory/),
  ]);
  expect(page.targets).toContain('/katas/paxos?start=from-memory');
  await practiseTrack(learner, 'replication');
  expect((await read()).each('summary')).toContain('1 more');
});

it('Progress leads to a repeat in the mode that the standard needs, as home does', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, untimed), 5, pass);
  const { targets } = await readPage(StandingPage, learner);
  expect(targets).not.toContain('/katas/logical-clocks?start=from-memory');
  expect(targets).toContain('/katas/logical-clocks?start=timed');
});

it('Progress does not link to a kata that a due exam closes', async () => {
  const cohort = await cohortOf(await someActor());
  const learner = await learnerIn(cohort);
  await judged(await pastAttempt(learner, { kata: 'paxos', ...untimed }), 5, pass);
  await storeExam(cohort, { title: 'Midterm' });
  const { text, targets } = await withClock(examMinute(5), () => readPage(StandingPage, learner));
  expect(text).toContain('Paxos Due now Closed by your course');
  expect(targets.filter((target) => target.includes('?start='))).toEqual([]);
});

it('Progress says in plain words what Fluent still needs, until it is earned', async () => {
  const learner = await someActor();
  const { analyses } = await completeAlone(learner);
  const review = { where: { writingId: analyses[0] } };
  await database().review.updateMany({ ...review, data: { outcome: 'returned' } });
  const passInPython = async (kata: string) =>
    judged(await pastAttempt(learner, { kata }), 5, pass, { language: 'python' });
  await passInPython('idempotent-payments');
  const page = await readPage(StandingPage, learner);
  expect(page.text).toContain('Fluent 1 of 4 katas done');
  expect(page.each('li').filter((line) => line.includes('against the clock'))).toEqual([
    'Lamport and vector clocks Pass it against the clock in Python.',
    'Raft leader election Pass it against the clock in Python, on etcd or on ZooKeeper.',
    'Outage postmortem Analyse a second outage against the clock.',
  ]);
  expect(page.targetsOf('in Python')[0]).toBe('/katas/logical-clocks?start=timed&language=python');

  await database().review.updateMany({ ...review, data: { outcome: 'accepted' } });
  for (const kata of ['logical-clocks', 'raft-election']) await passInPython(kata);
  expect((await readPage(StandingPage, learner)).text).toContain('You are Fluent');
});
