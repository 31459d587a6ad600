import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { findKata } from '#content/catalogue.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { selectLastLanguage, selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { lockNewest, openAttempt } from '#domain/work/attempt/open.ts';
import { dailyBytes } from '#domain/work/attempt/quota.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { raft, someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { deadlineAt, queuedJobs, kata, saved, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { end } from '#server/work/attempt/requests.ts';
import { clientOf } from './testing/client.ts';

withServerDatabase();

const clocks = findKata(kata)!;

async function someLearner() {
  const actor = await someActor();
  const count = () => database().submission.count({ where: { accountId: actor.id } });
  return { actor, count, ...(await clientOf(actor, 'practise')) };
}

it('an API submission opens a practice attempt, queues the code and keeps its every character', async () => {
  const { submit, ask } = await someLearner();
  const source = '\uFEFF// Zoë\r\n\u0000';
  const { body } = await submit({ source });
  expect((await ask(`/submissions/${body.id}`)).body).toMatchObject({ ...body, mode: 'practice', source });
  expect(await queuedJobs(body.id)).toHaveLength(1);
});

it('an API submission does not change the editor’s draft or language', async () => {
  const { actor, submit } = await someLearner();
  const { id } = await started(actor, 'practice');
  await saved(actor, id, startedAt);
  for (const language of ['typescript', 'python']) expect((await submit({ language })).body.attempt).toBe(id);
  const { work } = (await selectOptionalAttempt(asViewer(actor), id))!;
  expect(work).toMatchObject({ language: 'typescript', sources: { typescript: 'a draft' } });
  expect(await selectLastLanguage(asViewer(actor), clocks)).toBe('typescript');
  expect(await end(actor, { attempt: id, as: 'handed-in' })).toMatchObject({ submission: expect.any(String) });
});

it('ending practice does not resubmit a draft that the API has submitted', async () => {
  const { actor, submit } = await someLearner();
  const { id } = await started(actor, 'practice');
  await saved(actor, id, startedAt);
  await submit({ source: 'a draft' });
  expect(await end(actor, { attempt: id, as: 'handed-in' })).toMatchObject({ submission: null });
});

it.each(['timed', 'from-memory'])(
  'the API refuses a submission during a %s attempt, and counts it as practice afterwards',
  async (mode) => {
    const { actor, submit, ask, count } = await someLearner();
    const { id } = await started(actor, mode);
    expect([(await submit()).said, await count()]).toEqual(['409 attempt-open', 0]);
    expect((await submit({ kata: raft })).said).toBe('202');
    await database().attempt.update({ where: { id }, data: { endedAt: deadlineAt, end: 'expired' } });
    expect((await ask(`/submissions/${(await submit()).body.id}`)).body.mode).toBe('practice');
  },
);

it('an API submission is refused if a timed attempt starts at the same moment', async () => {
  const { actor, submit, count } = await someLearner();
  await started(actor, 'practice');
  const waiting = () => database().$queryRaw`
    select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  const { answer } = await database().$transaction(async (transaction) => {
    const opening = { accountId: actor.id, kata: clocks, mode: 'timed', incident: null, at: new Date() } as const;
    await openAttempt(transaction, opening, await lockNewest(transaction, actor.id, kata));
    const answer = submit();
    await eventually(async () => expect(await waiting()).toHaveLength(1));
    return { answer };
  });
  expect([(await answer).said, await count()]).toEqual(['409 attempt-open', 0]);
});

it('an API submission is refused while the kata is locked, even if practice is open', async () => {
  const { cohortId, member } = await someTerm();
  const early = await clientOf(await member('A'), 'practise');
  const late = await clientOf(await member('B'), 'practise');
  expect((await early.submit({ kata: raft })).said).toBe('202');
  const lock = { locked: true, opens: '2099-01-01T09:00', due: null };
  await database().assignment.updateMany({ where: { cohortId, kata: raft }, data: lock });
  for (const { submit } of [early, late]) expect((await submit({ kata: raft })).said).toBe('409 locked');
  expect((await late.all('/katas')).find(({ slug }) => slug === raft).lockedUntil).toBe('2099-01-01T08:00:00.000Z');
});

it('the API submits once per key, even if requests overlap or a timed attempt has started', async () => {
  const { actor, submit, count } = await someLearner();
  const keyed = { idempotencyKey: randomUUID() };
  const answers = await Promise.all([submit(keyed), submit(keyed), submit(keyed)]);
  await started(actor, 'timed', new Date());
  for (const answer of [...answers, await submit(keyed)])
    expect(answer).toMatchObject({ said: '202', body: answers[0].body });
  expect((await submit({ ...keyed, source: 'other' })).said).toBe('422 key-reused');
  expect(await count()).toBe(1);
  const other = await someLearner();
  expect([(await other.submit(keyed)).said, await other.count()]).toEqual(['202', 1]);
});

it('the API refuses an invalid, oversized or over-quota submission', async () => {
  const { actor, submit, count } = await someLearner();
  for (const [over, said] of [
    [{ kata: 'raft' }, '404 not-found'],
    [{ kata: 'outage-postmortem' }, '422 not-offered'],
    [{ language: 'go' }, '422 not-offered'],
    [{ language: 'java' }, '400 invalid'],
    [{ mode: 'timed' }, '400 invalid'],
    [{ source: 'ë'.repeat(sourceLimitBytes / 2 + 1) }, '413 too-large'],
  ] as const)
    expect((await submit(over)).said).toBe(said);
  await database().quotaUse.create({ data: { accountId: actor.id, dayFrom: new Date(), bytes: dailyBytes } });
  expect([(await submit()).said, await count()]).toEqual(['429 over-quota', 0]);
});

it('the API shares the pages’ limit on submissions', async () => {
  const { actor, submit } = await someLearner();
  await database().rateLimit.create({
    data: { key: `submission:${actor.id}`, points: 29, expire: Date.now() + 600_000 },
  });
  expect((await submit()).said).toBe('202');
  await expect(submitted(actor, new Date())).rejects.toThrow('Too many submissions.');
  expect((await submit()).said).toBe('429 rate-limited');
});

it('a submission’s key covers neither another key, another kata nor another language', async () => {
  const { submit, count } = await someLearner();
  const idempotencyKey = randomUUID();
  await submit({ idempotencyKey });
  await submit({ idempotencyKey: randomUUID() });
  await submit({ idempotencyKey, kata: raft });
  expect((await submit({ idempotencyKey, language: 'python' })).said).toContain('key-reused');
  expect(await count()).toBe(3);
});
