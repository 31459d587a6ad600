import { randomUUID } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { failedAtStep } from '#contract/testing/verdicts.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { failure, judged, minuteOf, pass, pastAttempt, untimed } from '#server/testing/stored-work.ts';
import { startClock } from '#server/work/level/testing/player.ts';
import { cohortOf, learnerIn, writtenBy } from '#server/work/review/testing/classroom.ts';
import StandingPage from '../standing/page.tsx';
import ComparePage from './[id]/compare/page.tsx';
import DraftPage from './[id]/drafts/[revision]/page.tsx';
import AttemptPage from './[id]/page.tsx';
import HistoryPage from './page.tsx';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

const endedAt = (minute: number) => {
  const at = new Date(Date.UTC(2026, 2, 1, 10, minute));
  return { startedAt: at, endedAt: at, end: 'abandoned' } as const;
};

it('a learner pages through one kata’s history, and keeps the filter both ways', async () => {
  const learner = await someActor();
  await someAttempt(database(), learner.id, { kata: 'raft-election', ...endedAt(0) });
  for (let minute = 1; minute <= 41; minute += 1) await someAttempt(database(), learner.id, endedAt(minute));
  const newest = await readPage(HistoryPage, learner, { href: '/attempts?kata=logical-clocks' });
  expect(newest.text.match(/attempt \d+/g)).toHaveLength(40);
  expect(newest.targetsOf('Newest')).toEqual([]);

  const older = await readPage(HistoryPage, learner, { href: newest.targetsOf('Older')[0]! });
  expect(older.text.match(/attempt \d+/g)).toEqual(['attempt 1']);
  expect(older.targetsOf('Newest')).toEqual(['/attempts?kata=logical-clocks']);
  expect(older.targetsOf('Older')).toEqual([]);
});

it('History, an attempt’s page and Progress count a lesson’s steps, and call none of it a failure', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner, untimed);
  await judged(attempt, 1, failedAtStep(2));
  for (const { text } of [
    await readPage(HistoryPage, learner),
    await readPage(AttemptPage, learner, { params: { id: attempt.id } }),
    await readPage(StandingPage, learner),
  ]) {
    expect(text).toContain('2 of 5 steps passed');
    expect(text).not.toMatch(/failed|not passed/i);
  }
});

it('the history gives each attempt’s outcome, mode, hints, submissions and time', async () => {
  const learner = await someActor();
  const first = await pastAttempt(learner);
  await database().hintUse.create({ data: { attemptId: first.id, hint: 1, openedAt: minuteOf(first, 1) } });
  await judged(first, 5, failure);
  await judged(first, 12, pass);
  await judged(await pastAttempt(learner, { end: 'expired' }), 25, pass);
  await judged(await pastAttempt(learner, { mode: 'from_memory' }), 20, { ...pass, part: 'process' });
  await judged(await pastAttempt(learner, untimed), 5, failure, { language: 'python' });
  const writing = await writtenBy(learner);

  const page = await readPage(HistoryPage, learner);
  expect(page.each('tr').filter((row) => /attempt|sentence/.test(row))).toEqual([
    'Not passed Lamport and vector clocks, attempt 4 Practice, Python 0 1 15:00',
    'Part passed Lamport and vector clocks, attempt 3 From memory, TypeScript, the clock rules only 0 1 20:00 of 20:00',
    expect.stringMatching(/^Passed in overtime .* attempt 2 Timed, TypeScript 0 1 25:00 of 20:00 ?overtime$/),
    'Passed Lamport and vector clocks, attempt 1 Timed, TypeScript 1 2 12:00 of 20:00',
    'Ready to check Raft leader election, sentence 16 words',
  ]);
  expect(page.targetsOf('Lamport and vector clocks, attempt 1')).toEqual([`/attempts/${first.id}`]);
  expect(page.targetsOf('Raft leader election, sentence')).toEqual([`/writings/${writing}`]);
});

it('an analysis and its revision share their attempt’s row', async () => {
  const learner = await someActor();
  const outage = { kata: 'outage-postmortem', incident: 'github-2018-10-21' };
  const attempt = await pastAttempt(learner, outage);
  const analysis = { ...outage, kind: 'analysis', attemptId: attempt.id } as const;
  await writtenBy(learner, { ...analysis, words: 300 });
  const revision = await writtenBy(learner, { ...analysis, words: 420 });

  const page = await readPage(HistoryPage, learner);
  expect(page.each('tr').filter((row) => row.includes('Outage postmortem'))).toEqual([
    expect.stringMatching(/^Ready to check Outage postmortem, attempt 1.* Timed, 420-word analysis/),
  ]);
  expect(page.targetsOf('420-word analysis')).toEqual([`/writings/${revision}`]);
});

it('an empty history leads to the chosen kata', async () => {
  const page = await readPage(HistoryPage, await someActor(), { href: '/attempts?kata=raft-election' });
  expect(page.text).toContain('No attempts yet.');
  expect(page.targetsOf('Open Raft leader election')).toEqual(['/katas/raft-election']);
  expect(page.targetsOf('Postmortem')).toEqual(['/attempts?kata=outage-postmortem']);
});

it('an attempt’s page gives the time to its pass, and lists what happened in order', async () => {
  const learner = await someActor();
  const attempt = await pastAttempt(learner);
  await judged(attempt, 5, failure);
  await judged(attempt, 12, pass);
  const page = await readPage(AttemptPage, learner, { params: { id: attempt.id } });
  expect(page.text).toMatch(/attempt 1 Passed Mode .*Submission 1.*Submission 2.*Ended/);
  expect(page.facts()).toMatchObject({
    Mode: 'Timed',
    'Time to pass': '12:00 of 20:00',
    Submissions: '2',
    'Hints used': '0',
  });
  expect(page.text).not.toMatch(/Continue attempt|Earlier versions|Latest versions/);
});

it('only the learner can continue an open attempt from its page', async () => {
  const instructor = await someActor();
  const learner = await learnerIn(await cohortOf(instructor));
  const { id } = await someAttempt(database(), learner.id, {
    kata: 'outage-postmortem',
    incident: 'github-2018-10-21',
  });
  const linksFor = async (reader: Actor) =>
    (await readPage(AttemptPage, reader, { params: { id } })).targetsOf('Continue attempt');
  expect(await linksFor(learner)).toEqual(['/katas/outage-postmortem/github-2018-10-21']);
  expect(await linksFor(instructor)).toEqual([]);
});

/** Draft n is saved in minute n, and has n lines. */
async function attemptWithDrafts(learner: Actor, kata = 'logical-clocks'): Promise<string> {
  const attempt = await pastAttempt(learner, { kata });
  await database().draft.createMany({
    data: [1, 2, 4, 7, 8].map((revision) => ({
      attemptId: attempt.id,
      revision,
      tab: randomUUID(),
      language: 'typescript',
      source: Buffer.from('line\n'.repeat(revision)),
      savedAt: minuteOf(attempt, revision),
    })),
  });
  return attempt.id;
}

it('a learner steps from a draft to its neighbours, and compares it with the one before', async () => {
  const learner = await someActor();
  const id = await attemptWithDrafts(learner);
  const draft = await readPage(DraftPage, learner, { params: { id, revision: '4' } });
  expect(draft.facts()).toMatchObject({ 'Time elapsed': '4:00', Language: 'TypeScript' });
  expect(draft.targetsOf('Previous')).toEqual([`/attempts/${id}/drafts/2`]);
  expect(draft.targetsOf('Next')).toEqual([`/attempts/${id}/drafts/7`]);

  const compared = await readPage(ComparePage, learner, {
    params: { id },
    href: draft.targetsOf('Compare with version 2')[0]!,
  });
  expect(compared.each('h1')).toEqual(['Version 2, 2:00 compared with Version 4, 4:00']);
  expect(compared.text).toContain('2 lines added, 0 removed');
});

it('a comparison takes only the same learner’s work on the same kata', async () => {
  const instructor = await someActor();
  const cohort = await cohortOf(instructor);
  const learner = await learnerIn(cohort);
  const classmate = await learnerIn(cohort);
  const id = await attemptWithDrafts(learner);
  const compareWith = (right: string) =>
    readPage(ComparePage, instructor, { params: { id }, href: `/?left=d1&right=${right}` });
  expect((await compareWith(`${await attemptWithDrafts(learner)}.d8`)).text).toContain('7 lines added');
  for (const [owner, kata] of [
    [classmate, 'logical-clocks'],
    [learner, 'raft-election'],
  ] as const) {
    await expect(compareWith(`${await attemptWithDrafts(owner, kata)}.d8`)).rejects.toThrow('404');
    await expect(compareWith(await judged(await pastAttempt(owner, { kata }), 5, pass))).rejects.toThrow('404');
  }
});

it('a from-memory attempt hides every page of an earlier attempt', async () => {
  const learner = await someActor();
  const params = { id: await attemptWithDrafts(learner), revision: '1' };
  await startClock(learner, 'logical-clocks', 'from_memory');
  for (const page of [HistoryPage, AttemptPage, DraftPage, ComparePage]) {
    const { text, targetsOf } = await readPage(page, learner, { params, href: '/?left=d1&right=d2' });
    expect(text).toContain('Hidden while your from-memory attempt is open.');
    expect(targetsOf('Continue attempt')).toEqual(['/katas/logical-clocks']);
  }
});
