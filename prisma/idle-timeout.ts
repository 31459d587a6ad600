/**
 * A deadline for another process's answer. It excludes the time that this process spends computing, when it could not
 * receive one.
 */
import { performance } from 'node:perf_hooks';

/** Less computing than this does not extend the wait. */
const negligibleMs = 100;

/** Settles as `answer` does, or rejects with `message` once this process has waited idle for `timeoutMs`. */
export async function withIdleTimeout<T>(answer: Promise<T>, timeoutMs: number, message: string): Promise<T> {
  const overdue = Promise.withResolvers<never>();
  let timer: NodeJS.Timeout | undefined;
  const wait = (ms: number): void => {
    const before = performance.eventLoopUtilization().active;
    timer = setTimeout(() => {
      const busyMs = performance.eventLoopUtilization().active - before;
      if (busyMs < negligibleMs) overdue.reject(new Error(message));
      else wait(Math.min(busyMs, ms));
    }, ms);
  };
  wait(timeoutMs);
  try {
    return await Promise.race([answer, overdue.promise]);
  } finally {
    clearTimeout(timer);
  }
}
