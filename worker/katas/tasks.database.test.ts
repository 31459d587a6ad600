/** Who gets a task, and when. The work itself is scripted. @slow */
import { randomUUID } from 'node:crypto';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { jobQueue } from '#contract/job/queue.ts';
import { queueJob } from '#domain/queue.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { emptyQueue } from '#prisma/queue/testing/jobs.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { queue } from '../testing/timed-attempts.ts';
import { finishTask, holdTask, takeTask } from './task-store.ts';
import type { TaskWork } from './task-work.ts';
import { patienceMs } from './tasks.ts';
import { ownCourse, queued, sent, taskWorker } from './testing/own-course.ts';

withServerDatabase();
beforeEach(async () => {
  await database().kataTask.deleteMany();
  await emptyQueue(database());
});

const progress = { stepsDone: 1, steps: 2, lines: [] };
const ending = () => ({ outcome: 'judged', lines: [] }) as const;
const working = (work: TaskWork) => taskWorker({}, { check: work, regrade: work });
const endLeases = () => database().kataTask.updateMany({ data: { heldUntil: new Date(0) } });

/** Resolves once a waiting task has looked at the queue twice more. */
async function twoLooks(): Promise<void> {
  const asking = vi.spyOn(database(), '$queryRaw');
  const looks = () => asking.mock.calls.filter(([query]) => String(query).includes('as waits'));
  await eventually(() => expect(looks().length).toBeGreaterThan(1)).finally(() => asking.mockRestore());
}

/** A course in which one learner is sitting an exam on the kata. */
async function runningExam() {
  const { cohort, kata, learner } = await ownCourse();
  const data = { examCohortId: cohort, assignment: kata, sitting: 1, sessionId: randomUUID() };
  return { kata, attempt: await database().attempt.update({ where: { id: (await learner()).attempt.id }, data }) };
}

test('a task gives way to a learner’s job', async () => {
  const { kata, learner } = await ownCourse();
  const job = await sent((await learner()).attempt);
  await queueJob(database(), job);
  const task = await queued(kata);
  const judgement = vi.fn();
  working(async (_, { takeTurn }) => (await takeTurn(progress), judgement(), ending));
  await twoLooks();
  expect(judgement).not.toHaveBeenCalled();
  await (await queue()).deleteJob(jobQueue, job.id);
  expect(await task.reaches('done')).toMatchObject({ outcome: 'judged', stepsDone: 2 });
});

test('a task that fails three times ends as our own failure', async () => {
  const task = await queued((await ownCourse()).kata, zebraFolder());
  const { lookNow } = working(() => Promise.reject(new Error('No memory')));
  for (const tries of [1, 2]) {
    await eventually(async () => expect(await task.row()).toMatchObject({ state: 'queued', tries }));
    await endLeases();
    lookNow();
  }
  expect(await task.reaches('done')).toMatchObject({ outcome: 'judge-failed', tries: 3, files: expect.anything() });
});

test('a worker that has lost its lease writes nothing', async () => {
  const task = await queued((await ownCourse()).kata);
  const first = (await takeTask(database()))!;
  expect(await takeTask(database())).toBeUndefined();
  await endLeases();
  expect(await takeTask(database())).toMatchObject({ id: task.id, tries: 2 });
  expect(await holdTask(database(), first, progress)).toBe(false);
  await finishTask(database(), first, ending);
  expect(await task.row()).toMatchObject({ state: 'running', steps: 0 });
});

test('a worker that stops hands its task back, with all its tries', async () => {
  const task = await queued((await ownCourse()).kata);
  const judgement = Promise.withResolvers<void>();
  const { stop } = working(() => judgement.promise.then(() => ending));
  await task.reaches('running');
  await stop();
  judgement.resolve();
  expect(await task.row()).toMatchObject({ state: 'queued', tries: 0 });
});

test('a worker drops a task that has been replaced', async () => {
  const { kata } = await ownCourse();
  const old = await queued(kata);
  const next = Promise.withResolvers<Awaited<ReturnType<typeof queued>>>();
  const judgedFor: string[] = [];
  working(async ({ id }, { takeTurn }) => {
    if (id === old.id) next.resolve(await queued(kata));
    await takeTurn(progress);
    judgedFor.push(id);
    return ending;
  });
  const { id } = await (await next.promise).reaches('done');
  expect(judgedFor).toEqual([id]);
});

test('cohorts take turns', async () => {
  const busy = await ownCourse();
  const other = await ownCourse();
  for (const files of [zebraFolder(), undefined]) await queued(busy.kata, files);
  await queued(other.kata);
  await database().$executeRaw`update "KataTask" set "createdAt" = "createdAt" - interval '1 minute'`;
  const order: string[] = [];
  working(async ({ kata }) => (order.push(kata), ending));
  await eventually(() => expect(order).toEqual([busy.kata, other.kata, busy.kata]));
});

test.each([
  { other: 'homework', tookMs: 60_000, waitMs: patienceMs },
  { other: 'an exam', tookMs: 100, waitMs: patienceMs },
  { other: 'an exam', tookMs: 60_000, waitMs: 540_000 },
])('after a judgement of $tookMs ms, a task gives way to $other for $waitMs ms', async ({ other, tookMs, waitMs }) => {
  const { kata, learner } = await ownCourse();
  const job = await sent((await (other === 'homework' ? learner() : runningExam())).attempt);
  const task = await queued(kata);
  const judgement = vi.fn();
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const waiting = Promise.withResolvers<void>();
  working(async (_, { takeTurn }) => {
    await takeTurn(progress);
    await queueJob(database(), job);
    nowMs += tookMs;
    const turn = takeTurn(progress);
    nowMs += waitMs - 1;
    waiting.resolve();
    await turn;
    judgement();
    return ending;
  });
  await waiting.promise;
  await twoLooks();
  expect(judgement).not.toHaveBeenCalled();
  nowMs += 1;
  expect(await task.reaches('done')).toMatchObject({ outcome: 'judged' });
});

test('a check of a running exam’s kata goes before older checks, and waits for no job', async () => {
  await queued((await ownCourse()).kata, zebraFolder());
  const { kata, attempt } = await runningExam();
  await queueJob(database(), await sent(attempt));
  await queued(kata, zebraFolder());
  const started: string[] = [];
  const judged = Promise.withResolvers<string>();
  working(async (task, { takeTurn }) => {
    started.push(task.kata);
    await takeTurn(progress);
    judged.resolve(task.kata);
    return ending;
  });
  expect(await judged.promise).toBe(kata);
  expect(started).toEqual([kata]);
});

test('a check of a running exam’s kata interrupts another check, which then goes on', async () => {
  const exam = await runningExam();
  const long = await queued((await ownCourse()).kata, zebraFolder());
  const order: string[] = [];
  working(async ({ id }, { takeTurn }) => {
    for (const step of [1, 2]) {
      await takeTurn(progress);
      order.push(`${id === long.id ? 'long' : 'exam'} ${step}`);
      if (order.length === 1) await queued(exam.kata, zebraFolder());
    }
    return ending;
  });
  expect(await long.reaches('done')).toMatchObject({ tries: 1 });
  expect(order).toEqual(['long 1', 'exam 1', 'exam 2', 'long 2']);
});
