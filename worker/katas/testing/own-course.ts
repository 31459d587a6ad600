/** A cohort with a kata of its own, and workers without their loops. Call `withServerDatabase` first. */
import { randomUUID } from 'node:crypto';
import { onTestFinished } from 'vitest';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import type { ReportLine } from '#contract/folder/task.ts';
import type { Job } from '#contract/job/queue.ts';
import { encodeText } from '#contract/text/codec.ts';
import { hourMs, minuteMs } from '#contract/time-units.ts';
import { holdContract } from '#domain/kata/own-rows.ts';
import { encodeFiles } from '#domain/kata/stored-files.ts';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import type { Judge } from '#grader/judge.ts';
import { judge as real } from '#grader/sandbox/testing/shared-judge.ts';
import type { Database } from '#prisma/client.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import { someActor } from '#server/testing/database.ts';
import { judgeJob, type JobRunner } from '../../jobs/judge-job.ts';
import type { TaskContext } from '../task-work.ts';
import { startTasks } from '../tasks.ts';

export const right = zebraFolder().get('solutions/gossip.ts')!;

/** The counter, whose suite has `code` at the start of its first rule, on line 12. */
export const withRule = (code: string, head = ''): FolderFiles =>
  zebraFolder({}, { 'suite.ts': head + zebraFolder().get('suite.ts')!.replace('({ requests }) {', `$& ${code}`) });

/** The real judge, with few schedules. */
export const briefly = (judge: Omit<Judge, 'close'> = real): JobRunner['judge'] => ({
  ...judge,
  on: (kata) => judge.on({ ...kata, schedules: 30 }),
});

/** The kata is set for 10 points. */
export async function ownCourse(files = zebraFolder()) {
  const { id: cohort } = await database().cohort.create({ data: { name: 'Autumn', joinCode: randomUUID() } });
  const kata = await addOwnKata(database(), cohort, files);
  await database().assignment.create({ data: { cohortId: cohort, kata, title: 'Homework', points: 10 } });

  /** A new learner, in a timed attempt that began an hour ago. */
  async function learner(minutesLeft = 60) {
    const actor = await someActor();
    const joinedAt = new Date(Date.now() - 2 * hourMs);
    const terms = { joinedAt, sharesSince: joinedAt, gradesStaySince: joinedAt };
    await database().membership.create({ data: { cohortId: cohort, accountId: actor.id, role: 'learner', ...terms } });
    const contract = await holdContract(database(), kata);
    const timed = {
      mode: 'timed',
      limitSeconds: 7200,
      deadlineAt: new Date(Date.now() + minutesLeft * minuteMs),
    } as const;
    const attempt = await someAttempt(database(), actor.id, { kata, contract, ...timed });
    const points = async (): Promise<number> =>
      (await readGrades(asCohort(cohort), [actor.id])).learners.get(actor.id)!.grades.find((one) => one.kata === kata)!
        .points;
    return { actor, attempt, points };
  }
  return { cohort, kata, learner };
}

/** Stores a job's row, without a place in the queue. */
export async function sent(attempt: Attempt, source = right, over: { kind?: Job['kind']; language?: string } = {}) {
  const { kind = 'submission', language = 'typescript' } = over;
  const data = { accountId: attempt.accountId, kata: attempt.kata, language, source: encodeText(source) };
  const { id } = await (kind === 'run'
    ? database().run.create({ data })
    : database().submission.create({ data: { ...data, attemptId: attempt.id } }));
  return { kind, id };
}

/** A new worker judges the job. Resolves to the stored verdict or report. */
export async function judged(job: Job, judge = briefly(), client: Database = database()): Promise<unknown> {
  const workerId = randomUUID();
  const store = createJobStore(unrestricted(client, 'worker'), workerId);
  await judgeJob((await store.take(job))!, { judge, database: client, store, workerId, log() {} });
  const where = { id: job.id };
  return job.kind === 'run'
    ? (await client.run.findUniqueOrThrow({ where })).report
    : (await client.submission.findUniqueOrThrow({ where })).verdict;
}

/** Queues a check of `files`, or else a regrade. */
export async function queued(kata: string, files?: FolderFiles) {
  const task = { kata, kind: files ? 'check' : 'regrade' } as const;
  await database().kataTask.deleteMany({ where: task });
  const { id } = await database().kataTask.create({
    data: { ...task, files: files && encodeFiles(files), createdAt: new Date() },
  });
  const row = async () => {
    const found = await database().kataTask.findUniqueOrThrow({ where: { id } });
    return { ...found, lines: found.lines as ReportLine[] };
  };
  const reaches = (state: string) =>
    eventually(async () => {
      const found = await row();
      if (found.state !== state) throw new Error(`The task is ${found.state}.`);
      return found;
    });
  return { id, row, reaches };
}

/** It works on tasks until the test ends. */
export function taskWorker(over: Partial<TaskContext> = {}, work?: Parameters<typeof startTasks>[1]) {
  const tasks = startTasks({ database: database(), judge: briefly(), languages: () => [], log() {}, ...over }, work);
  onTestFinished(tasks.stop);
  tasks.lookNow();
  return tasks;
}
