import { randomUUID } from 'node:crypto';
import { beforeEach, expect, it } from 'vitest';
import { deadJobQueue, jobQueue, type Job } from '#contract/job/queue.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { rejudgeDue } from '#domain/work/judging/lost-jobs.ts';
import { takeTurn } from '#domain/work/judging/take-turn.ts';
import { readPasses } from '#domain/work/standing/graded-work.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { end } from '#server/work/attempt/requests.ts';
import { selectStanding } from '#server/work/standing/testing/own-work.ts';
import {
  after,
  closed,
  expireAt,
  kata,
  queue,
  startedAt,
  submissionsOf,
  submit,
  timed,
} from '../testing/timed-attempts.ts';
import { bury } from './judge-job.ts';

withServerDatabase();
beforeEach(() => database().submission.deleteMany());

const workerId = randomUUID();
const submittedAt = after(startedAt, 60_000);
const muchLater = new Date('2100-01-01');
const store = () => createJobStore(unrestricted(database(), 'worker'), workerId);
const take = () => takeTurn('anybody', { reader: unrestricted(database(), 'worker'), workerId });
const rejudgeAt = async (now: Date) =>
  rejudgeDue({ reader: unrestricted(database(), 'worker'), boss: await queue(), now: () => now });

/** Fails every try that the queue hands out, and returns their number. Each kind of failure ends in `boss.fail`. */
async function failEveryTry(): Promise<number> {
  const boss = await queue();
  let tries = 0;
  for (let job = await take(); job !== null; job = await take()) {
    tries += 1;
    await boss.fail(jobQueue, job);
  }
  for (const { data } of await boss.fetch<Job>(deadJobQueue))
    await bury(data, store(), (line) => expect(line).toContain('npm run regrade -- --apply'));
  return tries;
}

async function withInternalError() {
  const { actor, id } = await timed();
  await submit(actor, submittedAt, 'right');
  expect(await failEveryTry()).toBe(4);
  return { actor, id, row: async () => (await submissionsOf(id))[0]! };
}

it('a submission that got an internal error passes after the deadline, and counts as punctual', async () => {
  const { actor, id, row } = await withInternalError();
  await expireAt(closed, id);
  const cohortsPasses = async () => (await readPasses(await readVersions(asViewer(actor)))).get(actor.id);
  expect(await cohortsPasses()).toMatchObject([{ outcome: 'internal-error' }]);

  await Promise.all([rejudgeAt(muchLater), rejudgeAt(muchLater)]);
  const job = (await take())!;
  expect(job.input).toMatchObject({ source: 'right' });
  const verdict = { ...internalErrorVerdict({ id: '', kata }), kind: 'passed' } as Verdict;
  await store().finish({ kind: 'submission', id: job.id, verdict });

  await rejudgeAt(muchLater);
  expect(await row()).toMatchObject({ outcome: 'passed', createdAt: submittedAt, rejudgings: 1 });
  expect((await selectStanding(actor)).requirements[0]!.evidence).toMatchObject([{ counting: { kind: 'counts' } }]);
  expect(await cohortsPasses()).toMatchObject([{ id: job.id, outcome: 'passed' }]);
});

it('a submission that keeps failing gets seven more tries, after growing waits', async () => {
  const { row } = await withInternalError();
  for (const minutes of [1, 2, 5, 15, 60, 240, 1080]) {
    const { rejudgeAt: dueAt, judgedAt } = await row();
    expect((dueAt!.getTime() - judgedAt!.getTime()) / 60_000).toBeCloseTo(minutes, 0);
    await rejudgeAt(after(dueAt!, -1));
    expect(await take()).toBeNull();
    await rejudgeAt(dueAt!);
    expect(await failEveryTry()).toBe(1);
  }
  await rejudgeAt(muchLater);
  expect(await row()).toMatchObject({ outcome: 'internal-error', rejudgeAt: null });
});

it('a learner can end an attempt whose submission may still pass, but not give it up', async () => {
  const { actor, id } = await withInternalError();
  const endAs = (as: string) => withClock(after(submittedAt, 1000), () => end(actor, { attempt: id, as }));
  expect(await endAs('abandoned')).toMatchObject({ kind: 'refused' });
  expect(await endAs('handed-in')).toMatchObject({ kind: 'ended' });
});

it.each([0, 7])('a late verdict replaces an internal error after %i further tries, and then stands', async (tries) => {
  const { actor, row } = await withInternalError();
  const { id } = await row();
  if (tries > 0) await database().submission.update({ where: { id }, data: { rejudgings: tries, rejudgeAt: null } });
  const cohortsPasses = async () => (await readPasses(await readVersions(asViewer(actor)))).get(actor.id);
  expect(await cohortsPasses()).toMatchObject([{ outcome: 'internal-error' }]);
  const finishAs = (kind: string) =>
    store().finish({ kind: 'submission', id, verdict: { ...internalErrorVerdict({ id, kata }), kind } as Verdict });

  expect(await finishAs('internal-error')).toBe(false);
  expect(await finishAs('passed')).toBe(true);
  expect([await finishAs('internal-error'), await finishAs('crashed')]).toEqual([false, false]);
  expect(await row()).toMatchObject({ outcome: 'passed', rejudgeAt: null });
  expect(await cohortsPasses()).toMatchObject([{ outcome: 'passed' }]);
});
