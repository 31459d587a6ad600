import { recordsMibMax } from '#contract/folder/limits.ts';
import { executionCpuMs } from '#contract/judge/execution-cpu.ts';

/**
 * What one submission may use. The parent process enforces all of it from outside. Only within the room for records
 * does it leave the finer limit to isolated-vm.
 */
export interface Limits {
  /** Milliseconds of CPU time for one execution, or for 1,000 events of a longer one, over all threads. */
  cpuMs: number;
  /** How many times `cpuMs` a whole job starts with, if its engine needs more than `usualCpuFactor`. */
  cpuFactor?: number | undefined;
  /** How many of a job's executions earn CPU time. Only a folder kata's do, because its search has no fixed length. */
  earningExecutions?: number | undefined;
  /**
   * Wall-clock milliseconds with almost no CPU time used. This is a backstop for our own failures, because a submission
   * never waits for anything. A busy machine only makes a job take longer.
   */
  idleMs: number;
  /** MiB of resident memory above what the process held before the job. */
  memoryMib: number;
  /** MiB for the judge's records of one execution, which are not the submission's memory: see records-room.ts. */
  recordsMib: number;
  /**
   * KiB of console output (1,024 UTF-16 units each) that a run keeps: half from the beginning, half from the end.
   * Nothing limits how much is printed.
   */
  consoleKib: number;
  /** KiB of the judge's own answer: the traces of a submission's executions. */
  answerKib: number;
  /** After a pass, the executions whose nodes are replayed alone, if the nodes share an interpreter. */
  isolatedReplays: number;
  /** MiB for each node or request, if it has a memory of its own. */
  lifeMib: number;
}

export const defaultLimits: Limits = {
  cpuMs: executionCpuMs,
  idleMs: 30_000,
  memoryMib: 256,
  recordsMib: recordsMibMax,
  consoleKib: 256,
  answerKib: 4_096,
  isolatedReplays: 20,
  lifeMib: 16,
};

const usualCpuFactor = 3;
/** For Python and Go, whose events cost about three times as much. They earn more in the same proportion. */
export const hostedCpuFactor = 9;

/** This many events earn a second of CPU time: several times what they cost, so that no ticker meets the clock. */
export const eventsPerCpuSecond = 10_000;
/** With what executions can earn, this bounds how long a hostile program can hold a slot in one try. */
export const earnedMsMax = 300_000;
/**
 * This many executions earn as much CPU time as the job started with. Released versions allowed that much for 200 to 500
 * executions with half the events, and a program that passed there must still pass, however long its search is.
 */
export const executionsPerAllowance = 200;

/** The backstop for a whole job that has had so many events and executions. Only heavy work within handlers reaches it. */
export function totalCpuMsOf(
  limits: Pick<Limits, 'cpuMs' | 'cpuFactor' | 'earningExecutions'>,
  events: number,
  executions = 0,
): number {
  const { cpuMs, cpuFactor = usualCpuFactor, earningExecutions = 0 } = limits;
  if (cpuFactor === Infinity) return Infinity;
  const firstMs = cpuFactor * cpuMs;
  const perExecutionMs = firstMs / executionsPerAllowance;
  const byEventsMs = (1_000 * events * cpuFactor) / (eventsPerCpuSecond * usualCpuFactor);
  const byExecutionsMs = Math.min(executions, earningExecutions) * perExecutionMs;
  return firstMs + Math.floor(Math.min(byEventsMs + byExecutionsMs, earnedMsMax + earningExecutions * perExecutionMs));
}

/**
 * What a submission may use in a warm isolate before a fresh one takes over. These are far below its real limits, so
 * that code and garbage from earlier submissions cannot decide whether it exceeds one. The margin also lets the parent
 * poll less often.
 */
export const warmLimits = (limits: Limits): Limits & { pauseMs: number } => ({
  ...limits,
  cpuMs: limits.cpuMs / 4,
  memoryMib: limits.memoryMib / 2,
  pauseMs: 20,
});

/** The stack that JavaScript gets on a sandbox process's main thread. It is V8's default on most processors. */
export const stackKib = 984;

/** Submissions after which a warm isolate retires. */
export const submissionsPerIsolate = 20;

/**
 * Jobs after which a sandbox process is replaced, as every disposed isolate leaves about 60 KB behind. Most are runs,
 * so with fewer its warm isolates would go before they had paid for their warming.
 */
export const jobsPerChild = 300;

/** Suites after which a sandbox process is replaced. It keeps each, and instructors can upload any number. */
export const scriptsPerChild = 100;
