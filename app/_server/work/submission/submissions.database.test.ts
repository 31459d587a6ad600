import { randomUUID } from 'node:crypto';
import { describe, expect, it, vi } from 'vitest';
import { budgetMs } from '#contract/job/budget.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { queueJob } from '#domain/queue.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { readPlaceInLine } from '#domain/work/queue/line.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { shownState } from '#domain/work/submission/state.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import type { Submission } from '#prisma/generated/client.ts';
import { emptyQueue, markCompleted, whileRefusingJobs } from '#prisma/queue/testing/jobs.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { queuedJobs } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { submitJob } from './submit.ts';

withServerDatabase();

const solution = { kata: 'logical-clocks', language: 'typescript', source: 'export class Process {}' };

async function submit(actor: Actor, source = solution.source): Promise<string> {
  const outcome = await submitJob('submission', actor, { ...solution, source });
  if (outcome.kind === 'refused') throw new Error(outcome.message);
  return outcome.id;
}

const judged = (id: string, verdict: Verdict): Promise<unknown> =>
  database().submission.update({ where: { id }, data: { state: 'done', verdict } });

const stateFor = (actor: Actor, row: Submission) =>
  shownState(asViewer(actor), { ...row, contract: null, hasJoined: false } as never, null);

describe('new jobs', () => {
  it('the site writes the submission and its job under one id', async () => {
    const id = await submit(await someActor());
    expect(await database().submission.findUnique({ where: { id } })).toMatchObject({ state: 'queued', verdict: null });
    expect(await queuedJobs(id)).toEqual([{ id, data: { kind: 'submission', id }, state: 'created' }]);
  });

  it('the site writes a run and its job', async () => {
    const outcome = await submitJob('run', await someActor(), solution);
    const id = outcome.kind === 'accepted' ? outcome.id : '';
    expect(await database().run.count({ where: { id } })).toBe(1);
    expect(await queuedJobs(id)).toMatchObject([{ data: { kind: 'run', id } }]);
  });

  it('the site leaves neither a row nor a job if the transaction fails', async () => {
    const { id: accountId } = await someActor();
    const { id: attemptId } = await someAttempt(database(), accountId);
    const id = randomUUID();
    const failing = database().$transaction(async (transaction) => {
      await transaction.submission.create({
        data: { ...solution, id, accountId, attemptId, source: new Uint8Array() },
      });
      await queueJob(transaction, { kind: 'submission', id });
      throw new Error('the machine went down');
    });
    await expect(failing).rejects.toThrow('the machine went down');
    expect(await database().submission.count({ where: { id } })).toBe(0);
    expect(await queuedJobs(id)).toEqual([]);
  });

  it('the site leaves no row if the job cannot be written', async () => {
    const actor = await someActor();
    await whileRefusingJobs(database(), async () => {
      await expect(submitJob('submission', actor, solution)).rejects.toThrow();
    });
    expect(await database().submission.count({ where: { accountId: actor.id } })).toBe(0);
  });

  it('the site takes the same source twice at the same moment as two submissions', async () => {
    const actor = await someActor();
    const [one, two] = await Promise.all([submit(actor), submit(actor)]);
    expect(one).not.toBe(two);
    expect(await database().submission.count({ where: { accountId: actor.id } })).toBe(2);
  });

  it('the site keeps the source byte for byte', async () => {
    const actor = await someActor();
    const source = '\ufeffconst nothing = "\u0000";\r\n// 𝒜';
    const id = await submit(actor, source);
    expect((await selectOptionalSubmission(asViewer(actor), id))?.source).toBe(source);
  });

  it.each(['submission', 'run'] as const)('the site takes 64 KiB as a %s, and refuses more at once', async (kind) => {
    const actor = await someActor();
    const ofBytes = (bytes: number) => ({ ...solution, source: 'é'.repeat(bytes / 2) });
    expect(await submitJob(kind, actor, ofBytes(65_536))).toMatchObject({ kind: 'accepted' });
    expect(await submitJob(kind, actor, ofBytes(65_538))).toEqual({
      kind: 'refused',
      message: 'Your code is over the 64 KiB limit and wasn’t submitted. It’s still in the editor.',
    });
  });

  it.each([
    ['an unknown kata', { ...solution, kata: '../../etc/passwd' }, 'Kata not found.'],
    ['a language that is none', { ...solution, language: 'brainfuck' }, 'Invalid submission.'],
    ['nothing', undefined, 'Invalid submission.'],
    ['a source that is not text', { ...solution, source: { toString: 'x' } }, 'Invalid submission.'],
  ])('the site refuses %s', async (_what, given, message) => {
    expect(await submitJob('submission', await someActor(), given)).toEqual({ kind: 'refused', message });
  });

  it('the site tells a signed-out learner why it refuses their submission', async () => {
    const outcome = await submitJob('submission', null, solution);
    expect(outcome).toMatchObject({ kind: 'refused', message: expect.stringContaining('signed out') });
  });

  it('the site refuses the thirty-first submission within a minute', async () => {
    const actor = await someActor();
    for (let index = 0; index < 30; index += 1) await submit(actor);
    const outcome = await submitJob('submission', actor, solution);
    expect(outcome).toMatchObject({
      kind: 'refused',
      message: expect.stringMatching(/^Too many submissions\. Try again in /),
    });
  });
});

describe('a submission', () => {
  it('another learner finds no submission, and neither does a malformed id', async () => {
    const actor = await someActor();
    const id = await submit(actor);
    expect(await selectOptionalSubmission(asViewer(actor), id)).toMatchObject({ id, state: { kind: 'queued' } });
    expect(await selectOptionalSubmission(asViewer(await someActor(true)), id)).toBeNull();
    expect(await selectOptionalSubmission(asViewer(actor), randomUUID())).toBeNull();
    for (const malformed of ['', '1', `${id}x`, "' or 1=1", '\u0000']) {
      expect(await selectOptionalSubmission(asViewer(actor), malformed)).toBeNull();
    }
  });

  it('a place in the queue counts runs too, with everyone’s first job before anyone’s second', async () => {
    await emptyQueue(database());
    const flooding = await someActor();
    const actor = await someActor();
    const ids = [await submit(flooding)];
    for (let run = 0; run < 3; run += 1) await submitJob('run', flooding, solution);
    ids.push(await submit(flooding), await submit(actor));
    const stateOf = async (id: string): Promise<unknown> =>
      stateFor(actor, await database().submission.findUniqueOrThrow({ where: { id } }));
    expect(await Promise.all(ids.map(stateOf))).toEqual([1, 4, 2].map((ahead) => ({ kind: 'queued', ahead })));
    await markCompleted(database(), ids[0]!);
    expect(await stateOf(ids[1]!)).toEqual({ kind: 'queued', ahead: 1 });
    const share = { accountId: actor.id, begunAt: new Date(), usedMs: budgetMs + 1 };
    await database().jobShare.create({ data: share });
    expect(await stateOf(ids[2]!)).toEqual({ kind: 'queued', ahead: 4, overBudget: true });
  });

  it('a run’s place counts an exam’s submissions while they wait', async () => {
    await emptyQueue(database());
    const run = await submitJob('run', await someActor(), solution);
    const { attemptId } = await database().submission.findUniqueOrThrow({
      where: { id: await submit(await someActor()) },
    });
    const place = () => readPlaceInLine(unrestricted(database(), 'queue'), (run as { id: string }).id);
    expect(await place()).toEqual({ kind: 'queued', ahead: 0 });
    const { id: examCohortId } = await database().cohort.create({ data: { name: 'Autumn', joinCode: randomUUID() } });
    const clock = { mode: 'timed', limitSeconds: 1200, deadlineAt: new Date('2100-01-01') } as const;
    const exam = { examCohortId, assignment: solution.kata, sitting: 1, sessionId: randomUUID() };
    await database().attempt.update({ where: { id: attemptId }, data: { ...clock, ...exam } });
    expect(await place()).toEqual({ kind: 'queued', ahead: 1 });
  });

  it('a submission that has lost its job waits behind all others until it gets another', async () => {
    const actor = await someActor();
    const id = await submit(actor);
    await emptyQueue(database());
    await submit(actor);
    expect((await selectOptionalSubmission(asViewer(actor), id))?.state).toEqual({ kind: 'queued', ahead: 1 });
  });

  it('a submission that finishes while its place is read does not go to the back', async () => {
    const actor = await someActor();
    const id = await submit(actor);
    await submit(actor);
    const queued = await database().submission.findUniqueOrThrow({ where: { id } });
    await markCompleted(database(), id);
    await database().submission.update({ where: { id }, data: { state: 'done', verdict: {}, judgedAt: new Date() } });
    expect(await stateFor(actor, queued)).toEqual({ kind: 'queued', ahead: 0 });
  });

  it('an unreadable verdict shows as an internal error, and is logged', async () => {
    const actor = await someActor();
    const id = await submit(actor);
    await database().submission.update({ where: { id }, data: { state: 'done', verdict: { kind: 'failed' } } });
    const alert = vi.spyOn(console, 'error').mockReturnValue();
    expect((await selectOptionalSubmission(asViewer(actor), id))?.state).toEqual({
      kind: 'done',
      verdict: internalErrorVerdict({ id, kata: 'logical-clocks' }),
    });
    expect(alert).toHaveBeenCalledWith(expect.stringContaining(id));
    alert.mockRestore();
  });
});

it('a learner sees their own submissions, newest first, with their outcomes', async () => {
  const actor = await someActor();
  const other = await someActor();
  const common = { ...internalErrorVerdict({ id: '', kata: solution.kata }), schedules: 7 };
  const ids = [await submit(actor), await submit(actor), await submit(actor)];
  await submit(other);
  await judged(ids[0]!, {
    ...common,
    kind: 'crashed',
    error: 'TypeError: x is undefined\n  line 3, in receive',
    line: 3,
  });
  await judged(ids[1]!, {
    ...common,
    kind: 'passed',
    bonus: [],
    bonusViolations: [],
    sample: { nodes: 1, events: [] },
  });
  const rows = await listSubmissions(asViewer(actor), { limit: 10 });
  expect(rows).toMatchObject([
    { id: ids[2], state: 'queued', outcome: null, headline: null, schedules: 0 },
    { id: ids[1], state: 'done', outcome: 'passed', headline: null, schedules: 7 },
    { id: ids[0], state: 'done', outcome: 'crashed', headline: 'TypeError: x is undefined', schedules: 7 },
  ]);
  expect(rows[0]!.createdAt).toBeInstanceOf(Date);
  expect(await listSubmissions(asViewer(actor), { kata: 'raft-election', limit: 10 })).toEqual([]);
  expect(await listSubmissions(asViewer(actor), { limit: 1 })).toHaveLength(1);
});
