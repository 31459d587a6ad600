/** Who gets a task, and when. The work itself is scripted. */
import { beforeEach, expect, test, vi } from 'vitest';
import { jobQueue } from '#contract/job/queue.ts';
import { queueJob } from '#domain/queue.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { queue } from '../testing/timed-attempts.ts';
import { finishTask, holdTask, takeTask } from './task-store.ts';
import type { TaskWork } from './task-work.ts';
import { ownCourse, queued, sent, taskWorker } from './testing/own-course.ts';

withServerDatabase();
beforeEach(() => database().kataTask.deleteMany());

const progress = { stepsDone: 1, steps: 2, lines: [] };
const ending = () => ({ outcome: 'judged', lines: [] }) as const;
const working = (work: TaskWork) => taskWorker({}, { check: work, regrade: work });
const endLeases = () => database().kataTask.updateMany({ data: { heldUntil: new Date(0) } });

test('a task waits until no learner’s job does', async () => {
  const { kata, learner } = await ownCourse();
  const job = await sent((await learner()).attempt);
  await queueJob(database(), job);
  const task = await queued(kata);
  const judgement = vi.fn();
  const asking = vi.spyOn(database(), '$queryRaw');
  working(async (_, { takeTurn }) => (await takeTurn(progress), judgement(), ending));
  // It takes the task, looks at the queue, and looks again.
  await eventually(() => expect(asking.mock.calls.length).toBeGreaterThan(2)).finally(() => asking.mockRestore());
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
  expect(await task.reaches('done')).toMatchObject({ outcome: 'judge-failed', tries: 3, files: null });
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
