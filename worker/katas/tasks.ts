/**
 * Checks cohorts' own katas and regrades assignments, one judgement at a time, in a sandbox process that no job needs. Tasks give
 * way to learners' jobs, except a check for a running exam, which also interrupts another task.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { unrestricted } from '#domain/work/access/reader.ts';
import { jobWaits } from '#domain/work/queue/line.ts';
import { examJobsInARow } from '#domain/work/queue/shares.ts';
import { checkUpload } from './check-upload.ts';
import { regradeAssignment } from './regrade.ts';
import {
  failTask,
  finishTask,
  handBackTask,
  holdTask,
  isUrgent,
  leaseMs,
  type Progress,
  takeTask,
  type Task,
} from './task-store.ts';
import type { TaskContext, TaskWork, Working } from './task-work.ts';

export interface Tasks {
  /** Says that a task may be waiting. */
  lookNow(): void;
  /** Takes no more, and hands back those in hand without waiting for a judgement. Never rejects. */
  stop(): Promise<void>;
}

const triesMax = 3;
/** How often to look at the queue while it holds learners' jobs. */
const lookMs = 500;
/** How long a judgement gives way to learners' jobs. Without a limit, one backlog would stop all checks. */
export const patienceMs = 10_000;

const usualWork: Record<Task['kind'], TaskWork> = { check: checkUpload(), regrade: regradeAssignment() };

/** It takes nothing until the first `lookNow`. */
export function startTasks(context: TaskContext, work = usualWork): Tasks {
  const { database } = context;
  const stopping = new AbortController();
  const note = (error: unknown): void =>
    context.log(`worker: kata task: ${error instanceof Error ? error.message : String(error)}`);
  let mayWait = false;
  let isBusy = false;
  const inHand = new Set<Promise<Task | undefined>>();

  /** Returns false if there was no such task. */
  async function doNext(which: 'any' | 'urgent'): Promise<boolean> {
    const taking = takeTask(database, which);
    inHand.add(taking);
    try {
      const task = await taking;
      if (task) await seeThrough(task, work[task.kind], context, stopping.signal, () => doNext('urgent')).catch(note);
      return task !== undefined;
    } finally {
      inHand.delete(taking);
    }
  }

  async function run(): Promise<void> {
    while (mayWait && !stopping.signal.aborted) {
      // Before the statement, because news that arrives during it may be of a row that it cannot see.
      mayWait = false;
      if (await doNext('any')) mayWait = true;
    }
  }

  function lookNow(): void {
    mayWait = true;
    if (isBusy) return;
    isBusy = true;
    void run()
      .catch(note)
      .finally(() => (isBusy = false));
  }

  return {
    lookNow,
    async stop() {
      stopping.abort();
      const handBack = (task: Task | undefined) => task && handBackTask(database, task);
      await Promise.all([...inHand].map((taking) => taking.then(handBack).catch(note)));
    },
  };
}

/** `doUrgent` sees an urgent task through, if one waits. This task keeps its lease and its progress meanwhile. */
async function seeThrough(
  task: Task,
  work: TaskWork,
  context: TaskContext,
  stopping: AbortSignal,
  doUrgent: () => Promise<boolean>,
): Promise<void> {
  const { database } = context;
  const giveUp = (): Promise<void> => finishTask(database, task, () => ({ outcome: 'judge-failed', lines: [] }));
  // Its last worker died.
  if (task.tries > triesMax) return giveUp();

  const lost = new AbortController();
  const signal = AbortSignal.any([stopping, lost.signal]);
  const hold = async (progress?: Progress): Promise<void> => {
    if (signal.aborted || !(await holdTask(database, task, progress))) lost.abort();
  };
  let turnAtMs = Infinity;
  const takeTurn: Working['takeTurn'] = async (progress) => {
    const askedAtMs = performance.now();
    // A judgement takes no exam's slot, but it does take CPU time. So beside an exam, a task works a tenth of the time.
    const examPatienceMs = Math.max(patienceMs, examJobsInARow * (askedAtMs - turnAtMs));
    await hold(progress);
    while (!signal.aborted && !(await isUrgent(database, task))) {
      if (signal.aborted || (await doUrgent())) continue;
      const waitedMs = performance.now() - askedAtMs;
      if (
        waitedMs >= examPatienceMs ||
        !(await jobWaits(unrestricted(database, 'queue'), waitedMs < patienceMs ? 'any' : 'exam'))
      )
        break;
      await pause(lookMs);
    }
    turnAtMs = performance.now();
    signal.throwIfAborted();
  };
  const renewing = setInterval(() => void hold().catch(() => undefined), leaseMs / 6).unref();
  try {
    const conclude = await work(task, { ...context, takeTurn });
    signal.throwIfAborted();
    await (conclude === 'unfinished' ? handBackTask(database, task) : finishTask(database, task, conclude));
  } catch (error) {
    if (signal.aborted) return;
    await (task.tries < triesMax ? failTask(database, task) : giveUp());
    throw new Error(`try ${task.tries} of the ${task.kind} of ${task.kata} failed: ${String(error)}`, { cause: error });
  } finally {
    clearInterval(renewing);
  }
}
