import { describe, expect, it } from 'vitest';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import { withClock } from '#domain/clock.ts';
import { selectOpenAttempt, selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { after, deadlineAt, kata, limitMs, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectPracticeWork } from './kata-texts.ts';
import { end, start } from './requests.ts';

withServerDatabase();

const payments = 'idempotent-payments';

describe('an attempt’s start', () => {
  it('starting a timed attempt starts its clock', async () => {
    const actor = await someActor();
    const attempt = await started(actor, 'timed');
    expect(attempt).toMatchObject({ kata, mode: 'timed', number: 1, startedAt, deadlineAt, limitSeconds: 1200 });
    expect(attempt).toMatchObject({ state: { kind: 'open' }, draft: null, hintsOpened: [], serverNow: startedAt });
  });

  it('a practice attempt has no clock', async () => {
    const attempt = await started(await someActor(), 'practice');
    expect(attempt).toMatchObject({ mode: 'practice', deadlineAt: null, limitSeconds: null });
  });

  it('ten simultaneous starts create one attempt', async () => {
    const actor = await someActor();
    const starts = Array.from({ length: 10 }, (_, index) =>
      start(actor, { kata, mode: index % 2 === 0 ? 'timed' : 'from-memory' }),
    );
    const outcomes = await Promise.all(starts);
    expect(outcomes.map(({ kind }) => kind).sort()).toEqual([...Array<string>(9).fill('already-open'), 'started']);
    const [only, ...others] = await database().attempt.findMany({ where: { accountId: actor.id } });
    expect(others).toEqual([]);
    const ids = outcomes.map((outcome) => outcome.kind !== 'refused' && outcome.attempt.id);
    expect(new Set(ids)).toEqual(new Set([only!.id]));
  });

  it('a timed start gives up an open practice attempt, but no other kind', async () => {
    const actor = await someActor();
    const practice = await started(actor, 'practice');
    await saved(actor, practice.id, after(startedAt, 1000));
    const timed = await started(actor, 'timed', after(startedAt, 5000));
    expect(timed.number).toBe(2);
    const given = await selectOptionalAttempt(asViewer(actor), practice.id);
    expect(given?.state).toEqual({ kind: 'ended', end: 'abandoned', endedAt: after(startedAt, 5000) });
    expect(given?.draft?.source).toBe('a draft');
    for (const mode of ['practice', 'timed', 'from-memory'])
      expect(await withClock(after(startedAt, 6000), () => start(actor, { kata, mode }))).toMatchObject({
        kind: 'already-open',
        attempt: { id: timed.id, mode: 'timed' },
      });
  });

  it('attempts at different katas, and by different learners, can be open at once', async () => {
    const one = await someActor();
    const two = await someActor();
    await started(one, 'timed');
    expect((await started(two, 'timed')).number).toBe(1);
    expect((await started(one, 'timed', startedAt, { kata: payments })).limitSeconds).toBe(1800);
  });

  it.each([
    [{ kata: 'nothing', mode: 'timed' }, 'Kata not found.'],
    [{ kata, mode: 'forever' }, 'Invalid request to start an attempt.'],
    [{ kata, mode: 'timed', incident: 'some-outage' }, 'This kata has no incidents.'],
    [undefined, 'Invalid request to start an attempt.'],
  ])('the site refuses to start %j', async (given, message) => {
    expect(await start(await someActor(), given)).toEqual({ kind: 'refused', message });
  });
});

describe('the editor’s first text', () => {
  const oneFamily = ({ typescript, javascript }: Work['sources']) => ({ typescript, javascript });

  it('the editor opens with the starter if timed, signatures from memory, and the last work in practice', async () => {
    const actor = await someActor();
    const texts = await readKataTexts(kata);
    const starters = oneFamily(texts.starters);
    const signatures = oneFamily(texts.signatures);
    expect((await selectPracticeWork(actor, kata)).sources).toEqual(starters);
    const practice = await started(actor, 'practice');
    expect(practice.work).toEqual({ language: 'typescript', sources: starters, prose: null });
    await saved(actor, practice.id, after(startedAt, 1000), { language: 'javascript', source: 'in practice' });
    const timed = await started(actor, 'timed', after(startedAt, 2000));
    expect(timed.work).toEqual({ language: 'typescript', sources: starters, prose: null });
    await submitted(actor, after(startedAt, 3000), { source: 'in time' });
    await withClock(after(startedAt, 3500), () => end(actor, { attempt: timed.id, as: 'handed-in' }));
    const memory = await started(actor, 'from-memory', after(startedAt, 4000));
    expect(memory.work.sources).toEqual(signatures);
    await withClock(after(startedAt, 4500), () => end(actor, { attempt: memory.id, as: 'abandoned' }));
    const work = {
      language: 'typescript',
      sources: { typescript: 'in time', javascript: 'in practice' },
      prose: null,
    };
    expect(await selectPracticeWork(actor, kata)).toEqual(work);
    expect((await started(actor, 'practice', after(startedAt, 5000))).work).toEqual(work);
  });

  it('the editor opens with the newer of draft and submission in each language', async () => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed');
    await saved(actor, id, after(startedAt, 1000), { source: 'draft', prose: { argument: 'because' } });
    await saved(actor, id, after(startedAt, 2000), { language: 'python', source: 'py draft' });
    const { javascript } = (await readKataTexts(kata)).starters;
    expect((await selectOpenAttempt(asViewer(actor), kata))?.work).toMatchObject({
      language: 'python',
      sources: { javascript },
    });
    await submitted(actor, after(startedAt, 3000), { source: 'submitted' });
    const detail = await selectOpenAttempt(asViewer(actor), kata);
    expect(detail?.draft).toMatchObject({ revision: 2, source: 'py draft' });
    expect(detail?.work).toEqual({
      language: 'typescript',
      sources: { typescript: 'submitted', javascript, python: 'py draft' },
      prose: { argument: 'because' },
    });
  });
});

it('an open attempt reports a changed prompt, and otherwise stays the same', async () => {
  const actor = await someActor();
  const attempt = await started(actor, 'timed');
  expect(attempt.contentChanged).toBe(false);
  await database().attempt.update({ where: { id: attempt.id }, data: { contentHash: '0123456789ab' } });
  const { contentChanged, ...rest } = (await withClock(startedAt, () => selectOpenAttempt(asViewer(actor), kata)))!;
  expect(contentChanged).toBe(true);
  expect(rest).toEqual({ ...attempt, contentChanged: undefined });
  expect((await submitted(actor, startedAt)).attempt).toBe(attempt.id);
});

it('a learner sees their attempts newest first, with their outcomes', async () => {
  const actor = await someActor();
  const first = await started(actor, 'timed');
  const early = await submitted(actor, after(startedAt, 60_000));
  const late = await submitted(actor, after(deadlineAt, graceMs + 1));
  await database().submission.update({ where: { id: early.id }, data: { state: 'done', verdict: { kind: 'failed' } } });
  expect(await listAttempts(asViewer(actor), { kata, limit: 5 })).toMatchObject([
    { submissions: 2, outcome: 'failed', passed: null },
  ]);
  await database().submission.update({ where: { id: late.id }, data: { state: 'done', verdict: { kind: 'passed' } } });
  const other = await someAttempt(database(), actor.id, {
    kata: 'raft-election',
    startedAt: after(deadlineAt, 60_000),
  });
  const rows = await withClock(after(deadlineAt, 10_000), () => listAttempts(asViewer(actor), { limit: 5 }));
  expect(rows).toMatchObject([
    { id: other.id, mode: 'practice', submissions: 0, outcome: null, passed: null, state: { kind: 'open' } },
    {
      id: first.id,
      mode: 'timed',
      outcome: 'passed',
      state: { kind: 'expiring' },
      passed: { submission: late.id, usedMs: limitMs + graceMs + 1, inTime: false },
    },
  ]);
  expect(await listAttempts(asViewer(actor), { limit: 1 })).toHaveLength(1);
  expect(await listAttempts(asViewer(await someActor(true)), { limit: 5 })).toEqual([]);
});
