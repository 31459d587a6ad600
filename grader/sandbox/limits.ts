/** What one submission may use. The parent process enforces all of it from outside; nothing here relies on isolated-vm's own limits. */
export interface Limits {
  /** Milliseconds of processor time, over all threads of the sandbox process. */
  cpuMs: number;
  /**
   * Milliseconds by the wall clock in which next to no processor time was used: a backstop for our own failures, as nothing that a
   * submission does waits for anything. A busy machine only makes a judging longer.
   */
  idleMs: number;
  /** MiB of resident memory above what the process held before the submission came. */
  memoryMib: number;
  /** KiB of console output (1,024 UTF-16 units each) that a run keeps: half from the beginning, half from the end. Nothing limits how much is printed. */
  consoleKib: number;
  /** KiB of the judge's own answer: the traces of a submission's executions. */
  answerKib: number;
}

export const defaultLimits: Limits = {
  cpuMs: 5_000,
  idleMs: 30_000,
  memoryMib: 256,
  consoleKib: 256,
  answerKib: 4_096,
};

/**
 * What a submission may use in a warm isolate before a fresh one takes over. Far less than its limits, so that the code and the garbage
 * left by earlier submissions do not decide whether it exceeds one. With that margin the parent can look less often, too.
 */
export const warmLimits = (limits: Limits): Limits & { pauseMs: number } => ({
  ...limits,
  cpuMs: limits.cpuMs / 4,
  memoryMib: limits.memoryMib / 2,
  pauseMs: 20,
});

/** Submissions after which a warm isolate retires. */
export const submissionsPerIsolate = 20;

/** Submissions after which a sandbox process is replaced, as every disposed isolate leaves a little behind. */
export const submissionsPerChild = 3 * submissionsPerIsolate;
