import { describe, expect, it } from 'vitest';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { decodeText } from '#contract/text/codec.ts';
import { withClock } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { applyVerdicts } from '#domain/work/regrade/waiting.ts';
import { withConnection } from '#prisma/connect.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database, databaseUrl } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectStanding } from '../standing/testing/own-work.ts';
import { end } from './requests.ts';

withServerDatabase();

const raft = 'raft-election';
const payments = 'idempotent-payments';
const second = (count: number): Date => after(startedAt, count * 1000);
const verdictOf = (kind: string) => ({ kind, suite: 'a', seed: 1, schedules: 1, traceHash: '', bonus: [] });

const judge = (id: string, kind: string) =>
  database().submission.update({ where: { id }, data: { state: 'done', verdict: verdictOf(kind) } });
const ended = (actor: Actor, attempt: string, as: string, despite?: string) =>
  withClock(second(60), () => end(actor, { attempt, as, despite }));
const endOf = async (id: string) => (await database().attempt.findUniqueOrThrow({ where: { id } })).end;
const met = async (actor: Actor) => (await selectStanding(actor)).met;
const refusal = (words: string) => ({ kind: 'refused', message: expect.stringContaining(words) as string });

/** An open attempt with one submission, which is still queued. */
async function waiting(kata = raft, mode = 'timed') {
  const actor = await someActor();
  const { id: attempt } = await started(actor, mode, startedAt, { kata });
  const { id: submission } = await submitted(actor, second(1), { kata });
  return { actor, attempt, submission };
}

it.each([0, 1])('a regrade serves the other learner first while attempt %i is locked', async (index) => {
  const both = [await waiting(), await waiting()];
  const ids = both.map(({ submission }) => submission);
  for (const submissionId of ids) {
    await judge(submissionId, 'failed');
    await database().regrade.create({
      data: { submissionId, suite: 'b', at: second(2), outcome: 'passed', pass: verdictOf('passed') },
    });
  }
  await withConnection(databaseUrl(), async (holder) => {
    await holder.query(`begin; select from "Attempt" where id = '${both[index]!.attempt}' for update`);
    const adding = applyVerdicts(unrestricted(database(), 'regrade'), ids);
    await eventually(async () => expect(await met(both[1 - index]!.actor)).toBe(1));
    await holder.query('commit');
    expect(await adding).toMatchObject({ pass: 2 });
  });
});

describe('giving up', () => {
  it.each(['timed', 'from-memory'])('a learner cannot give up a %s attempt after a pass', async (mode) => {
    const { actor, attempt, submission } = await waiting(raft, mode);
    await judge(submission, 'passed');
    await judge((await submitted(actor, second(2), { kata: raft })).id, 'failed');
    expect(await ended(actor, attempt, 'abandoned')).toMatchObject(refusal('has passed'));
    expect([await endOf(attempt), await met(actor)]).toEqual([null, 1]);
  });

  it.each(['queued', 'running'] as const)(
    'a learner cannot give up while a submission is %s, so its pass counts',
    async (state) => {
      const { actor, attempt, submission } = await waiting();
      await database().submission.update({ where: { id: submission }, data: { state } });
      expect(await ended(actor, attempt, 'abandoned')).toMatchObject(refusal('still being judged'));
      await judge(submission, 'passed');
      expect(await met(actor)).toBe(1);
    },
  );

  it.each(['failed', 'internal-error'])('a learner can give up after the verdict %s', async (kind) => {
    const { actor, attempt, submission } = await waiting();
    await judge(submission, kind);
    await ended(actor, attempt, 'abandoned');
    expect(await endOf(attempt)).toBe('abandoned');
  });

  it('a learner can give up practice even after a pass', async () => {
    const { actor, attempt, submission } = await waiting(raft, 'practice');
    await judge(submission, 'passed');
    expect(await ended(actor, attempt, 'abandoned')).toMatchObject({ kind: 'ended' });
  });

  it('an expired attempt keeps its pass if the learner gives up or starts again', async () => {
    const { actor, attempt, submission } = await waiting();
    await judge(submission, 'passed');
    await database().attempt.update({ where: { id: attempt }, data: { endedAt: second(30), end: 'expired' } });
    await ended(actor, attempt, 'abandoned');
    await started(actor, 'timed', second(90), { kata: raft });
    expect([await endOf(attempt), await met(actor)]).toEqual(['expired', 1]);
  });

  it('giving up does not cost the pass that a regrade adds at the same moment', async () => {
    const { actor, attempt, submission } = await waiting();
    await judge(submission, 'failed');
    await database().regrade.create({
      data: { submissionId: submission, suite: 'b', at: second(2), outcome: 'passed', pass: verdictOf('passed') },
    });
    const { adding } = await database().$transaction(async (transaction) => {
      // The learner's request has found no pass, but has not committed yet.
      await transaction.attempt.update({ where: { id: attempt }, data: { endedAt: second(3), end: 'abandoned' } });
      let added = false;
      const adding = applyVerdicts(unrestricted(database(), 'regrade'), [submission]).finally(() => (added = true));
      await eventually(async () => expect(added || (await someoneAwaitsALock())).toBe(true));
      return { adding };
    });
    await adding;
    expect([await endOf(attempt), await met(actor)]).toEqual(['handed_in', 1]);
  });
});

const someoneAwaitsALock = async (): Promise<boolean> =>
  (
    await database().$queryRaw<unknown[]>`
      select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
  ).length > 0;

it('a pass stands although the draft that Finish submits fails', async () => {
  const { actor, attempt, submission } = await waiting();
  await judge(submission, 'passed');
  await saved(actor, attempt, second(2));
  const outcome = await ended(actor, attempt, 'handed-in');
  await judge((outcome.kind === 'ended' && outcome.submission) || '', 'failed');
  expect(await met(actor)).toBe(1);
});

it('an attempt given up after a pass, as older versions allowed, stays given up', async () => {
  const { actor, attempt, submission } = await waiting();
  await judge(submission, 'passed');
  await database().attempt.update({ where: { id: attempt }, data: { endedAt: second(30), end: 'abandoned' } });
  await ended(actor, attempt, 'handed-in');
  expect([await endOf(attempt), await met(actor)]).toEqual(['abandoned', 0]);
});

describe('a payments attempt without an argument', () => {
  it('a passed payments attempt stays open until its argument is written', async () => {
    const { actor, attempt, submission } = await waiting(payments);
    expect(await ended(actor, attempt, 'handed-in')).toMatchObject(refusal('still being judged'));
    await judge(submission, 'passed');
    await saved(actor, attempt, second(2), { prose: { argument: ' \n' } });
    expect(await ended(actor, attempt, 'handed-in')).toMatchObject(refusal('needs an argument'));
    expect(await database().submission.count({ where: { attemptId: attempt } })).toBe(1);
    await saved(actor, attempt, second(3), { prose: { argument: 'word '.repeat(50) } });
    await ended(actor, attempt, 'handed-in');
    expect([await endOf(attempt), await met(actor)]).toEqual(['handed_in', 1]);
  });

  it('a learner without an argument cannot finish with unsubmitted code, but can give up', async () => {
    const actor = await someActor();
    const { id: attempt } = await started(actor, 'timed', startedAt, { kata: payments });
    await saved(actor, attempt, second(2));
    expect(await ended(actor, attempt, 'handed-in')).toMatchObject(refusal('Your code may pass'));
    expect(await ended(actor, attempt, 'abandoned')).toMatchObject({ kind: 'ended' });
  });

  it.each([
    ['timed', 'failed'],
    ['practice', 'passed'],
  ])('a payments attempt may end without an argument if it is %s and has %s', async (mode, kind) => {
    const { actor, attempt, submission } = await waiting(payments, mode);
    await judge(submission, kind);
    expect(await ended(actor, attempt, 'handed-in')).toMatchObject({ kind: 'ended' });
  });
});

describe('ending after a warning', () => {
  const sourcesIn = async (attemptId: string) =>
    (await database().submission.findMany({ where: { attemptId }, orderBy: { createdAt: 'asc' } })).map(({ source }) =>
      decodeText(source),
    );

  it.each(['', 'Too short.'])('a learner submits their code without the argument “%s”', async (argument) => {
    const { actor, attempt } = await waiting(payments);
    await saved(actor, attempt, second(2), { source: 'newer', prose: { argument } });
    expect(await ended(actor, attempt, 'handed-in', 'argument')).toMatchObject({ kind: 'ended', writing: null });
    expect(await endOf(attempt)).toBe('handed_in');
    expect((await sourcesIn(attempt)).at(-1)).toBe('newer');
  });

  it('an argument that is too long is cut, as at the deadline, and a later verdict meets the requirement', async () => {
    const { actor, attempt, submission } = await waiting(payments);
    await saved(actor, attempt, second(2), { prose: { argument: 'word '.repeat(4100) } });
    await ended(actor, attempt, 'handed-in', 'argument');
    await judge(submission, 'passed');
    expect(await met(actor)).toBe(1);
  });

  it('the last version that fits replaces code that is too large, but only if the learner says so', async () => {
    const { actor, attempt } = await waiting();
    await saved(actor, attempt, second(2), { source: 'fits' });
    await saved(actor, attempt, second(3), { source: 'x'.repeat(sourceLimitBytes + 1) });
    expect(await ended(actor, attempt, 'handed-in', 'argument')).toMatchObject(refusal('KiB limit'));
    expect(await ended(actor, attempt, 'handed-in', 'anything')).toMatchObject({ kind: 'ended' });
    expect((await sourcesIn(attempt)).at(-1)).toBe('fits');
  });
});
