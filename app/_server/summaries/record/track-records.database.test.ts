import { expect, it, vi } from 'vitest';
import RecordPage, { generateMetadata } from '#app/(public)/records/[token]/page.tsx';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { unnameReviewer } from '#domain/erasure/evidence.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readPage } from '#server/testing/read-page.tsx';
import { judged, pass, pastAttempt } from '#server/testing/stored-work.ts';
import { completeAlone } from '#server/work/standing/testing/self-assessed.ts';
import { practiseTrack } from '#server/work/standing/testing/solved-track.ts';
import { ownLists } from '../own-data/download.ts';
import { listOwnRecords, makeRecord, selectOwnRecord, selectSharedRecord, withdrawRecord } from './records.ts';

vi.mock('next/headers', () => import('#server/testing/browser.ts'));
withServerDatabase();

async function make(learner: Actor, track?: string): Promise<string> {
  const made = await makeRecord(learner, track);
  if (made.kind === 'refused') throw new Error(made.message);
  return made.token;
}

const read = (token: string) => readPage(RecordPage, null, { params: { token } });

it('a track’s record is refused while one of its katas is unsolved, and for an unknown track', async () => {
  const learner = await someActor();
  await completeAlone(learner);
  await practiseTrack(learner, 'consensus', ['paxos']);
  expect(await makeRecord(learner, 'consensus')).toMatchObject({
    message: 'You can create a record once you’ve solved every kata in this track.',
  });
  for (const track of ['', 'paxos', null, 0, ['time']])
    expect(await makeRecord(learner, track)).toMatchObject({ message: 'That track doesn’t exist.' });
  expect(await listOwnRecords(learner)).toEqual([]);
});

it('a learner has one valid record per track, and withdraws each on its own', async () => {
  const learner = await someActor();
  for (const track of ['time', 'consensus'] as const) await practiseTrack(learner, track);
  const [first, ...others] = await Promise.all([1, 2, 3].map(() => make(learner, 'time')));
  expect(others).toEqual([first, first]);
  const second = { accountId: learner.id, track: 'time', token: 'two', name: '', evidence: {}, issuedAt: new Date(0) };
  await expect(database().completionRecord.create({ data: second })).rejects.toMatchObject({ code: 'P2002' });

  const consensus = await make(learner, 'consensus');
  await withdrawRecord(learner, first);
  expect((await read(first!)).text).toContain('This record was withdrawn');
  expect(await listOwnRecords(learner)).toMatchObject([{ track: 'consensus', token: consensus }]);
  expect(await make(learner, 'time')).not.toBe(first);
  await removeAndEndSessions(database(), learner.id, null);
  expect(await listOwnRecords(learner)).toEqual([]);
});

it('a track’s record never stands in for the record of completion, at home or in the download', async () => {
  const learner = await someActor();
  await completeAlone(learner);
  await practiseTrack(learner, 'replication');
  const ofTrack = await make(learner, 'replication');
  expect(await selectOwnRecord(learner)).toBeNull();
  expect(await ownLists['recordsOfCompletion']!(asViewer(learner))).toEqual([]);

  const token = await make(learner);
  expect(await selectOwnRecord(learner)).toMatchObject({ token });
  expect(await ownLists['recordsOfCompletion']!(asViewer(learner))).toMatchObject([{ evidence: { requirements: {} } }]);
  const downloaded = await ownLists['trackRecords']!(asViewer(learner));
  expect(downloaded).toMatchObject([{ track: 'replication', evidence: { title: 'Replication' } }]);
  expect(JSON.stringify(downloaded)).not.toContain(ofTrack);
});

it('a track’s record says how each kata was solved, and that it is not the record of completion', async () => {
  const learner = await someActor();
  await practiseTrack(learner, 'time', ['causal-broadcast', 'lease-lock']);
  await judged(await pastAttempt(learner, { mode: 'from_memory' }), 5, { ...pass, part: 'process' });
  await judged(await pastAttempt(learner, { kata: 'causal-broadcast' }), 12, pass, { language: 'python' });
  await judged(await pastAttempt(learner, { kata: 'lease-lock', end: 'expired' }), 25, pass, { language: 'go' });
  const token = await make(learner, 'time');
  const { text, html, each } = await read(token);
  const factsOf = (title: string) =>
    each('li')
      .find((line) => line.includes(title))!
      .split(/ (?=Passed)/)
      .slice(1);
  expect(['Lamport', 'Causal broadcast', 'A lock with leases'].map(factsOf)).toEqual([
    [
      'Passed in TypeScript on 1 Mar 2020, as practice, without a clock',
      'Passed (the clock rules only) in TypeScript on 1 Mar 2020, from memory, within the limit',
    ],
    ['Passed in Python on 1 Mar 2020, against the clock, within the limit'],
    ['Passed in Go on 1 Mar 2020, against the clock, but after the kata’s usual limit'],
  ]);
  expect(text).toMatch(/record of one track Somebody has solved the four exercises in “Time and order”/);
  expect(text).toMatch(/This is not the site’s record of completion.*These entries match/);
  expect(text).not.toMatch(/has completed|assessed|12:00|20:00/);
  expect(html).not.toContain('requirements met');
  expect(await generateMetadata({ params: Promise.resolve({ token }) })).toMatchObject({
    title: 'Record of the track “Time and order”: Somebody',
    robots: { index: false },
  });
});

it('a track’s record says who accepted an analysis, and loses that name with its owner’s erasure', async () => {
  const learner = await someActor();
  const instructor = await someActor();
  await completeAlone(learner);
  await practiseTrack(learner, 'failures');
  const alone = await make(learner, 'failures');
  expect((await read(alone)).text).toMatch(
    /No instructor accepted it.*2021: analysed on 23 Nov 2025, against the clock, within the limit, accepted 23 Nov 2025, self-assessed/,
  );
  await withdrawRecord(learner, alone);
  await database().review.updateMany({
    where: { reviewerId: learner.id },
    data: { reviewerId: instructor.id, selfAssessed: false },
  });
  const reviewed = await make(learner, 'failures');
  expect((await read(reviewed)).text).toMatch(/accepted 23 Nov 2025 by .?Somebody/);
  await unnameReviewer(database(), instructor.id);
  expect((await read(reviewed)).text).toMatch(new RegExp(`These entries match.*Nov 2025 by .?${erasedName}`));
});

it('a track’s record keeps its own titles, and marks a pass that has changed', async () => {
  const learner = await someActor();
  await practiseTrack(learner, 'consensus');
  const token = await make(learner, 'consensus');
  await database().$executeRaw`
    update "CompletionRecord" set track = 'former',
      evidence = replace(replace(evidence::text, 'Consensus', 'Agreement'), 'Paxos', 'The synod')::jsonb
    where token = ${token}`;
  expect((await read(token)).text).toMatch(/“Agreement”.*These entries match.*The synod/);
  const verdict = { ...pass, traceHash: 'another' };
  await database().submission.updateMany({ where: { accountId: learner.id, kata: 'paxos' }, data: { verdict } });
  expect(await selectSharedRecord(token, 'there')).toMatchObject({ record: { holds: false } });
  expect((await read(token)).text.match(/This entry no longer matches/g)).toHaveLength(1);
});
