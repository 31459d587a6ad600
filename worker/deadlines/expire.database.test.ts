import { randomUUID } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { graceMs } from '#contract/attempt/attempt.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import {
  queue,
  kata,
  startedAt,
  deadlineAt,
  after,
  closed,
  expiring,
  expireAt,
  timed,
  save,
  submit,
  submissionsOf,
  text,
} from '../testing/timed-attempts.ts';
import { expire } from './expire.ts';

withServerDatabase();

const payments = 'idempotent-payments';

describe('an attempt’s deadline', () => {
  it('the deadline submits the last draft, queues its job and ends the attempt', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(startedAt, 60_000), 'half of it');
    await save(actor, id, after(deadlineAt, -1000), 'all of it');
    const expiry = await expireAt(closed, id);
    const [submission, ...more] = await submissionsOf(id);
    expect(more).toEqual([]);
    expect(expiry).toEqual({ kind: 'expired', submission: submission!.id, writing: null });
    expect(submission).toMatchObject({
      by: 'deadline',
      createdAt: deadlineAt,
      language: 'typescript',
      state: 'queued',
    });
    expect(text(submission!)).toBe('all of it');
    expect((await (await queue()).getJobById(jobQueue, submission!.id))?.data).toEqual({
      kind: 'submission',
      id: submission!.id,
    });
    expect((await selectOptionalSubmission(asViewer(actor), submission!.id))?.attempt).toMatchObject({
      inTime: true,
      usedMs: 1_200_000,
    });
    const detail = await selectOptionalAttempt(asViewer(actor), id);
    expect(detail?.state).toEqual({ kind: 'ended', end: 'expired', endedAt: deadlineAt });
    expect(await listAttempts(asViewer(actor), { limit: 1 })).toMatchObject([{ submissions: 1, draftSubmitted: true }]);
  });

  it('an attempt stays open during its grace period', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(deadlineAt, -1000), 'x');
    const closesAt = after(deadlineAt, graceMs);
    expect(await expireAt(closesAt, id)).toEqual({ kind: 'not-yet', closesAt });
    expect(await submissionsOf(id)).toEqual([]);
    expect(await expireAt(closed, id)).toMatchObject({ kind: 'expired' });
  });

  it('the deadline counts a save within the grace period, and leaves a later one to overtime', async () => {
    const { actor, id } = await timed();
    await save(actor, id, after(deadlineAt, graceMs), 'in time');
    await save(actor, id, after(deadlineAt, graceMs + 1), 'too late');
    await submit(actor, after(deadlineAt, graceMs + 2), 'too late, too');
    await expireAt(after(deadlineAt, 60_000), id);
    expect((await submissionsOf(id)).map((row) => [row.by, text(row)])).toEqual([
      ['deadline', 'in time'],
      ['learner', 'too late, too'],
    ]);
    expect((await selectOptionalAttempt(asViewer(actor), id))?.draft?.source).toBe('too late');
  });

  it('the deadline skips a draft that was submitted, overtaken or never begun', async () => {
    const same = await timed();
    const newer = await timed();
    const untouched = await timed();
    const empty = await timed();
    const memory = await timed({ mode: 'from-memory' });
    const { starters, signatures } = await readKataTexts(kata);
    await submit(same.actor, after(startedAt, 1000), 'x');
    await save(same.actor, same.id, after(startedAt, 2000), 'x');
    await save(newer.actor, newer.id, after(startedAt, 1000), 'older');
    await submit(newer.actor, after(startedAt, 2000), 'newer');
    await save(untouched.actor, untouched.id, after(startedAt, 1000), starters.typescript!);
    await save(memory.actor, memory.id, after(startedAt, 1000), signatures.typescript!);
    for (const { id } of [same, newer, untouched, empty, memory]) {
      const before = await submissionsOf(id);
      expect(await expireAt(closed, id)).toEqual({ kind: 'expired', submission: null, writing: null });
      expect(await submissionsOf(id)).toHaveLength(before.length);
    }
    expect(await listAttempts(asViewer(same.actor), { limit: 1 })).toMatchObject([
      { submissions: 1, draftSubmitted: false },
    ]);
  });

  it('the deadline does not submit a starter from an earlier version', async () => {
    const { actor, id } = await timed({ kata: payments, mode: 'from-memory' });
    const released = `import type { Environment, FailureMode, Request, Response } from './idempotent-payments';

export async function handlePayment(request: Request, environment: Environment): Promise<Response> {
  return { status: 503, body: null };
}

export const schema = \`\`;

export const failureModes: FailureMode[] = [];
`;
    await save(actor, id, after(startedAt, 1000), released);
    const expiry = await expireAt(after(startedAt, 30 * 60_000 + graceMs + 1), id);
    expect(expiry).toEqual({ kind: 'expired', submission: null, writing: null });
  });

  it('the deadline also submits the payments argument, finished or not', async () => {
    const { actor, id } = await timed({ kata: payments });
    await save(actor, id, after(startedAt, 1000), 'code', { argument: 'Too short.' });
    const expiry = await expireAt(after(startedAt, 30 * 60_000 + graceMs + 1), id);
    expect(expiry).toMatchObject({ kind: 'expired', submission: expect.any(String), writing: expect.any(String) });
    expect(await database().writing.findMany({ where: { attemptId: id } })).toMatchObject([
      { kind: 'argument', by: 'deadline', words: 2, complete: false, createdAt: after(startedAt, 30 * 60_000) },
    ]);
    expect(await listAttempts(asViewer(actor), { limit: 1 })).toMatchObject([
      { submissions: 1, argument: 'unfinished' },
    ]);
  });

  it('the deadline submits the payments argument alone if there is no code', async () => {
    const { actor, id } = await timed({ kata: payments });
    const { starters } = await readKataTexts(payments);
    await save(actor, id, after(startedAt, 1000), starters.typescript!, { argument: 'word '.repeat(60) });
    const expiry = await expireAt(after(startedAt, 30 * 60_000 + graceMs + 1), id);
    expect(expiry).toMatchObject({ kind: 'expired', submission: null, writing: expect.any(String) });
    expect(await listAttempts(asViewer(actor), { limit: 1 })).toMatchObject([{ submissions: 0, argument: 'complete' }]);
  });

  it('the deadline submits an analysis of the chosen incident, even if the draft names another', async () => {
    const actor = await someActor();
    const { id } = await someAttempt(database(), actor.id, {
      kata: 'outage-postmortem',
      incident: 'github-2018-10-21',
      mode: 'timed',
      startedAt,
      limitSeconds: 1200,
      deadlineAt,
    });
    const prose = { incident: 'another', answers: ['Begun', '', '', '', '', ''], quotation: '', concepts: [] };
    const source = new Uint8Array();
    await database().draft.create({
      data: {
        attemptId: id,
        revision: 1,
        tab: randomUUID(),
        source,
        prose: Buffer.from(JSON.stringify(prose)),
        savedAt: deadlineAt,
      },
    });
    expect(await expireAt(closed, id)).toMatchObject({
      kind: 'expired',
      submission: null,
      writing: expect.any(String),
    });
    const [writing] = await database().writing.findMany({ where: { attemptId: id } });
    expect(writing).toMatchObject({ kind: 'analysis', incident: 'github-2018-10-21', complete: false });
  });

  it('the deadline cuts an overlong argument, so that it cannot cost the pass', async () => {
    const { actor, id } = await timed({ kata: payments });
    await save(actor, id, after(startedAt, 1000), 'code', { argument: 'word '.repeat(4001) });
    await expireAt(after(startedAt, 3_000_000), id);
    expect(await database().writing.findMany({ where: { attemptId: id } })).toMatchObject([
      { words: 4000, complete: true },
    ]);
  });

  it('an attempt ends even if its prose cannot be stored, and the draft keeps that prose', async () => {
    const { actor, id } = await timed({ kata: payments });
    await save(actor, id, after(startedAt, 1000), 'code', { argument: ['not', 'a', 'text'] });
    const log = vi.fn();
    const late = expiring(after(startedAt, 3_000_000), { log });
    expect(await expire(id, late)).toMatchObject({ kind: 'expired', writing: null });
    expect(log).toHaveBeenCalledWith(expect.stringContaining(id));
  });
});
