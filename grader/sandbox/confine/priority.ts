/**
 * Lowers the priority of processes. Linux has two kinds. In a control group with a share of the processors, as in most
 * containers, each thread's niceness counts. Elsewhere it usually shares the processors among sessions first, and a new
 * session starts at full priority even if its threads do not. We cannot choose which applies, so we set both.
 */
import { closeSync, openSync, readdirSync, writeSync } from 'node:fs';
import { getPriority, setPriority } from 'node:os';

/**
 * The niceness for a child of a process with niceness `own`. If the parent gives way, its children give way more: they
 * do the heavy work, while it must send heartbeats, meet deadlines and enforce their limits.
 */
export const childNiceness = (own: number): number => (own > 0 ? Math.min(3 * own, 19) : own);

/** Linux takes one such write per 100 ms from all unprivileged processes together. */
const retryMs = 110;
const triesMax = 200;

/** Gives `niceness` to the session that `pid` leads. Does nothing if the system has no such priorities. */
export function lowerSession(pid: number, niceness: number): void {
  let file: number;
  try {
    // An open file stays with its process, so a later try cannot reach another that has the same id.
    file = openSync(`/proc/${pid}/autogroup`, 'r+');
  } catch {
    return;
  }
  const write = (tries: number): void => {
    try {
      writeSync(file, String(niceness));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN' && tries < triesMax)
        return void setTimeout(write, retryMs, tries + 1).unref();
    }
    closeSync(file);
  };
  write(1);
}

/** Raises every thread of a running process to at least `niceness`. Later threads and children inherit it. */
export function lowerThreads(pid: number, niceness: number): void {
  const lower = (thread: number): void => {
    try {
      setPriority(thread, Math.max(niceness, getPriority(thread)));
    } catch {
      // It has ended.
    }
  };
  lower(pid);
  try {
    for (const thread of readdirSync(`/proc/${pid}/task`)) lower(Number(thread));
  } catch {
    // Other systems keep one niceness per process.
  }
}
