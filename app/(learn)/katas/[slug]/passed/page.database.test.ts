import { expect, it, vi } from 'vitest';
import ExplanationPage from '#app/(learn)/explanations/[kata]/page.tsx';
import WritingPage from '#app/(learn)/writings/[id]/page.tsx';
import { failedAt, failedAtStep, failedWith, passedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { listMistakes } from '#domain/work/submission/mistakes.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { cohortOf, decide, learnerIn, sentence, writtenBy } from '#server/work/review/testing/classroom.ts';
import { selectLearnerWork } from '#server/work/standing/testing/own-work.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import PassedPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const clocks = 'logical-clocks';
const raft = 'raft-election';
const payments = 'idempotent-payments';
const asking = '/?solutions=show';
const readPassed = (reader: Actor, slug = clocks, href = '/') =>
  readPage(PassedPage, reader, { params: { slug }, href });

it('a learner without a pass is asked first, and then reads solutions beside their own code', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner), 5, failure, { language: 'python' });
  const before = await readPassed(learner);
  expect(before.each('figure')).toEqual([]);
  expect(before.targetsOf('Show solutions')).toEqual(['?solutions=show']);

  const after = await readPassed(learner, clocks, asking);
  expect(after.each('figcaption')).toEqual([expect.stringContaining(', Python, '), 'Yours, Python, 1 line']);
  expect(after.targets).toContain('?solutions=show&solution=counters');
  expect(after.targetsOf('Back to practice')).toEqual(['/katas/logical-clocks']);
});

it('a cohort’s solutions open after a whole pass, and close during a timed attempt', async () => {
  const learner = await learnerIn(await cohortOf());
  expect((await readPassed(learner, clocks, asking)).each('h1')).toEqual(['Solutions open after a pass']);

  await judged(await pastAttempt(learner, { mode: 'from_memory' }), 5, { ...pass, part: 'process' });
  const part = await readPassed(learner, clocks, asking);
  expect(part.each('h1')).toEqual(['Lamport and vector clocks, part passed']);
  expect(part.each('figure')).toEqual([]);

  const id = await judged(await pastAttempt(learner), 12, pass, { language: 'python' });
  const whole = await readPassed(learner);
  expect(whole.text).toContain(
    ', passed You solved it in time. The completion standard’s first requirement is met. Passed in 12:00 of 20:00.',
  );
  expect(whole.each('figcaption')).toEqual(['Yours, Python, 1 line', expect.stringContaining(', Python, ')]);
  expect(whole.targetsOf('See the verdict')).toEqual([`/submissions/${id}`]);
  expect(whole.targetsOf('Compare the whole files')).toEqual([expect.stringMatching(/&whole=1$/)]);

  await startClock(learner, clocks, 'timed');
  expect((await readPassed(learner)).each('h1')).toEqual(['Solutions are hidden during an attempt']);
});

it('a pass recalls the latest mistakes with their pictures, unless they are hidden', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner, untimed);
  const submit = (minute: number, verdict: Verdict) =>
    judged(attempt, minute, verdict, { source: Buffer.from(`const minute = ${minute};`) });
  for (let rule = 0; rule < 8; rule++) await submit(rule, failedAt(0, [`rule-${rule}`]));
  const shortfall = { kind: 'violation', violation: failedAt(0, ['vote']).violations[0]! } as const;
  const steps = { perStage: [3, 1, 1], within: { stage: 'Calm', held: 1, shortfall } };
  await submit(8, { ...failedAt(0, ['unwritten']), steps });
  const tried = await submit(9, { ...failedAt(0, ['unwritten']), steps });
  await submit(10, pass);

  const page = await readPassed(learner);
  expect(page.text).toContain('You beat 9 mistakes on the way These are the last 8.');
  expect(page.text).not.toMatch(/rule-0|unwritten/);
  expect(page.html.match(/st-thumb/g)).toHaveLength(8);
  expect(page.targetsOf('Headline of vote')).toEqual([`/submissions/${tried}/executions/current_step`]);

  await startClock(learner, clocks, 'from_memory');
  expect(await listMistakes(asViewer(learner), attempt.id, (await selectLearnerWork(learner)).work)).toEqual([]);
});

it('a new comment after a gained step is no mistake, and leaves the run clean', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner, untimed);
  for (const [minute, source] of ['let a;', 'let  a; // Next: b.'].entries())
    await judged(attempt, minute, failedAtStep(1), { source: Buffer.from(source) });
  await judged(attempt, 2, pass);
  const { text } = await readPassed(learner);
  expect(text).toContain('You solved it.');
  expect(text).not.toContain('You beat');
  expect(text).toContain('clean run');
});

it('a first pass leads to the next kata, and leaves the repeat for another day', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, untimed), 5, pass, { createdAt: new Date() });
  const page = await readPassed(learner);
  expect(page.text).toMatch(/You solved it\. .*A clean run.*Next: Causal broadcast.*Sleep on it first/);
  expect(page.targetsOf('Timed, 20 min')).toEqual(['/katas/logical-clocks?start=timed']);
});

it('a pass shows its bonuses, and leads to Break it and the variants that are left', async () => {
  const learner = await someActor();
  const verdict = passedWith([ruleThat('held', 'quick', true), ruleThat('broken', 'quiet', true)]);
  for (const kata of ['raft-election', 'election-on-etcd'])
    await judged(await pastAttempt(learner, { kata }), 5, verdict);
  const page = await readPassed(learner, 'raft-election');
  expect(page.text).toContain('Bonus passed: “quick”. Bonus missed: “quiet”.');
  expect(page.targetsOf('Choose a level')).toEqual(['/learn#raft-election']);
  expect(page.targetsOf('Leader election on ZooKeeper')).toEqual(['/katas/election-on-zookeeper']);
  expect(page.targetsOf('Leader election on etcd')).toEqual([]);
  expect(page.text).not.toContain('against a real');
});

it('a learner is told that the standard needs an argument with a payments pass', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, { kata: 'idempotent-payments' }), 5, pass);
  const { text } = await readPassed(learner, 'idempotent-payments');
  expect(text).toContain('Your code passed, but the completion standard also needs a finished argument in time.');
});

it('a sentence’s addresses lead to the pass, unless a clock in the family has closed that page', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, { kata: raft }), 5, pass);
  expect((await readPassed(learner, raft)).text).not.toMatch(/Model answer|Write your sentence/);
  const id = await writtenBy(learner);
  const readSentence = () => readPage(ExplanationPage, learner, { params: { kata: raft } });
  const toPass = { digest: expect.stringContaining(';/katas/raft-election/passed#sentence;') };
  await expect(readSentence()).rejects.toMatchObject(toPass);
  await expect(readPage(WritingPage, learner, { params: { id } })).rejects.toMatchObject(toPass);

  await startClock(learner, 'election-on-etcd', 'timed');
  expect((await readPassed(learner, raft)).targetsOf('Continue attempt')).toEqual(['/katas/election-on-etcd']);
  expect((await readSentence()).text).toContain('Ready to check');
});

it('a learner in a cohort reads the review there, and the model answer only after acceptance', async () => {
  const instructor = await someActor();
  const learner = await learnerIn(await cohortOf(instructor));
  await judged(await pastAttempt(learner, { kata: raft }), 5, pass);
  await decide(instructor, await writtenBy(learner), 'returned', 'Name the disk.');
  const returned = await readPassed(learner, raft);
  expect(returned.text).toContain('Needs another try By Somebody, Name the disk.');
  expect(returned.each('textarea')).toEqual([sentence]);
  expect(returned.text).not.toContain('Model answer');

  await decide(instructor, await writtenBy(learner), 'accepted');
  expect((await readPassed(learner, raft)).text).toContain('Model answer');
});

it('the page of the last sentence announces the standard, and a later pass does not repeat that', async () => {
  const learner = await someActor();
  await completeAlone(learner);
  const where = { reviewerId: learner.id, writing: { kata: raft } };
  await database().review.updateMany({ where, data: { createdAt: new Date('2025-12-01') } });
  const announces = async (kata: string) =>
    (await readPassed(learner, kata)).text.includes('You have met the completion standard');
  expect(await announces(raft)).toBe(true);
  expect(await announces(clocks)).toBe(false);
  await judged(await pastAttempt(learner, { kata: raft }), 5, pass, { createdAt: new Date('2025-12-02') });
  expect(await announces(raft)).toBe(false);
});

it('a pass mentions live, and says if it cannot run the learner’s language', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, { kata: payments }), 5, pass, { language: 'python' });
  expect((await readPassed(learner, payments)).text).toMatch(
    /PostgreSQL The command runs only TypeScript and JavaScript, not Python\./,
  );
  const id = await judged(await pastAttempt(learner, { kata: payments }), 5, pass);
  const page = await readPassed(learner, payments);
  expect(page.each('code')).toContain('npm run live -- idempotent-payments FILE');
  expect(page.targetsOf('Download your code')).toEqual([`/submissions/${id}/source`]);
});

it('the election leads to its sequel, whose pass asks for no sentence and links to the same bug in real systems', async () => {
  const learner = await someActor();
  await judged(await pastAttempt(learner, { kata: raft }), 5, pass);
  expect((await readPassed(learner, raft)).targetsOf('Open kata')).toEqual(['/katas/raft-log?start=practice']);

  const attempt = await pastAttempt(learner, { kata: 'raft-log' });
  await judged(attempt, 5, failedWith([ruleThat('broken', 'commit-own-term')], ['commit-own-term']));
  await judged(attempt, 9, pass);
  const page = await readPassed(learner, 'raft-log');
  expect(page.targets).toContain('https://github.com/logcabin/logcabin/issues/44');
  expect(page.targets).not.toContain('https://github.com/hashicorp/raft/pull/113');
  expect(page.each('textarea')).toEqual([]);
  expect((await readPassed(learner, raft)).targetsOf('Open kata')).toEqual(['/katas/paxos?start=practice']);
});
