import { describe, expect, it } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { withClock } from '#domain/clock.ts';
import { selectOpenAttempt, selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, deadlineAt, queuedJobs, kata, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { submitJob } from '../submission/submit.ts';
import { end } from './requests.ts';

withServerDatabase();

const payments = 'idempotent-payments';

describe('a submission', () => {
  it.each([
    [-1, true],
    [0, true],
    [graceMs, true],
    [graceMs + 1, false],
  ])('a submission %s ms after the deadline joins the attempt (in time: %s)', async (ms, inTime) => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed');
    const submission = await submitted(actor, after(deadlineAt, ms));
    expect(submission.attempt).toBe(id);
    const { attempt, createdAt, by } = (await selectOptionalSubmission(asViewer(actor), submission.id))!;
    expect({ attempt, createdAt, by }).toMatchObject({
      attempt: { id, mode: 'timed', number: 1, inTime },
      createdAt: after(deadlineAt, ms),
      by: 'learner',
    });
  });

  it('a submission or a run outside an attempt opens a practice attempt', async () => {
    for (const kind of ['submission', 'run'] as const) {
      const actor = await someActor();
      const outcomes = await Promise.all(
        [1, 2, 3].map(() =>
          withClock(startedAt, () => submitJob(kind, actor, { kata, language: 'typescript', source: '' })),
        ),
      );
      const attempts = await database().attempt.findMany({ where: { accountId: actor.id } });
      expect(attempts).toMatchObject([{ mode: 'practice', number: 1, startedAt }]);
      expect(outcomes).toMatchObject(Array(3).fill({ kind: 'accepted', attempt: attempts[0]!.id }));
    }
  });

  it('a submission from an expired attempt’s page is refused once a new timed attempt starts', async () => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed');
    await database().attempt.update({ where: { id }, data: { endedAt: deadlineAt, end: 'expired' } });
    expect((await submitted(actor, after(deadlineAt, 60_000), { attempt: id })).attempt).toBe(id);
    const next = await started(actor, 'timed', after(deadlineAt, 120_000));
    const stale = withClock(after(deadlineAt, 180_000), () =>
      submitJob('submission', actor, { kata, language: 'typescript', source: 'export class Process {}', attempt: id }),
    );
    expect(await stale).toMatchObject({ kind: 'refused', message: expect.stringContaining('A new timed attempt') });
    expect((await submitted(actor, after(deadlineAt, 180_000), { attempt: next.id })).attempt).toBe(next.id);
  });

  it('a submission goes into practice if another tab has ended its attempt', async () => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed');
    await withClock(after(startedAt, 1000), () => end(actor, { attempt: id, as: 'abandoned' }));
    const { attempt } = await submitted(actor, after(startedAt, 2000), { attempt: id });
    expect(await selectOptionalAttempt(asViewer(actor), attempt)).toMatchObject({ mode: 'practice', number: 2 });
  });
});

describe('an attempt’s end', () => {
  const soon = after(startedAt, 60_000);
  const ended = (actor: Actor | null, attempt: string, as: string, at = soon) =>
    withClock(at, () => end(actor, { attempt, as }));

  it('ending an attempt submits and queues its unsubmitted draft once', async () => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed');
    await submitted(actor, after(startedAt, 1000));
    await saved(actor, id, after(startedAt, 2000));
    const outcomes = await Promise.all([ended(actor, id, 'handed-in'), ended(actor, id, 'handed-in')]);
    const submissions = outcomes.flatMap((outcome) => (outcome.kind === 'ended' && outcome.submission) || []);
    expect(submissions).toHaveLength(1);
    expect(await queuedJobs(submissions[0]!)).toHaveLength(1);
    expect(await selectOptionalSubmission(asViewer(actor), submissions[0]!)).toMatchObject({
      source: 'a draft',
      createdAt: soon,
      by: 'learner',
      attempt: { id, inTime: true },
    });
    for (const outcome of outcomes)
      expect(outcome).toMatchObject({ attempt: { state: { kind: 'ended', end: 'handed-in', endedAt: soon } } });
    expect(await selectOpenAttempt(asViewer(actor), kata)).toBeNull();
  });

  it('ending an attempt does not submit the same code twice', async () => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed');
    await saved(actor, id, after(startedAt, 1000));
    await submitted(actor, after(startedAt, 2000), { source: 'a draft' });
    expect(await ended(actor, id, 'handed-in')).toMatchObject({ kind: 'ended', submission: null });
    expect(await database().submission.count({ where: { attemptId: id } })).toBe(1);
  });

  it('giving up submits nothing and keeps the draft', async () => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed');
    await saved(actor, id, after(startedAt, 1000));
    expect(await ended(actor, id, 'abandoned')).toMatchObject({ kind: 'ended', submission: null });
    expect(await ended(actor, id, 'handed-in')).toMatchObject({ attempt: { state: { end: 'abandoned' } } });
    expect(await database().submission.count({ where: { attemptId: id } })).toBe(0);
    expect((await selectOptionalAttempt(asViewer(actor), id))?.draft?.source).toBe('a draft');
  });

  it('a learner cannot end an attempt past its deadline, or another learner’s', async () => {
    const actor = await someActor();
    const other = await someActor(true);
    const { id } = await started(actor, 'timed');
    expect(await ended(other, id, 'handed-in')).toMatchObject({ kind: 'refused' });
    expect(await ended(actor, id, 'handed-in', after(deadlineAt, graceMs + 1))).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('Time is up'),
    });
    expect(await ended(actor, id, 'handed-in', after(deadlineAt, graceMs))).toMatchObject({ kind: 'ended' });
  });

  it('ending a payments attempt submits its argument, and refuses one that is too short', async () => {
    const actor = await someActor();
    const { id } = await started(actor, 'timed', startedAt, { kata: payments });
    const argument = (words: number) => ({ source: 'code', prose: { argument: 'word '.repeat(words) } });
    await saved(actor, id, after(startedAt, 1000), argument(49));
    expect(await ended(actor, id, 'handed-in')).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('50'),
    });
    expect(await database().submission.count({ where: { attemptId: id } })).toBe(0);
    expect((await selectOpenAttempt(asViewer(actor), payments))?.id).toBe(id);
    await saved(actor, id, after(startedAt, 2000), argument(50));
    const outcome = await ended(actor, id, 'handed-in');
    expect(outcome).toMatchObject({ kind: 'ended', submission: expect.any(String), writing: expect.any(String) });
    const writings = await database().writing.findMany({ where: { attemptId: id } });
    expect(writings).toMatchObject([{ kind: 'argument', kata: payments, words: 50, by: 'learner', createdAt: soon }]);
  });
});

it('an analysis needs an incident and no code, and cannot be finished while it is blank', async () => {
  const actor = await someActor();
  const analysis = { kata: 'outage-postmortem', incident: 'github-2018-10-21' };
  await expect(started(actor, 'timed', startedAt, { kata: analysis.kata })).rejects.toThrow('Choose an incident');
  await expect(started(actor, 'from-memory', startedAt, analysis)).rejects.toThrow('is a written kata');
  const { id } = await started(actor, 'timed', startedAt, analysis);
  await expect(submitted(actor, startedAt, analysis)).rejects.toThrow('doesn’t support this language');
  const ended = await withClock(startedAt, () => end(actor, { attempt: id, as: 'handed-in' }));
  expect(ended).toMatchObject({ kind: 'refused', message: expect.stringContaining('nothing to submit yet') });
});
