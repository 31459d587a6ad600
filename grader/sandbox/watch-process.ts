/** Holds a process to what one piece of work may use: looks at it from outside every few milliseconds, as the operating system counts. */
import type { Exhausted } from './outcome.ts';
import { putOnBill } from './processor-time.ts';
import { readUsage, usageSource, type Usage } from './process-usage.ts';

/** What a process may use, above what it had used when the work began. */
export interface Allowance {
  /** Milliseconds of processor time, over all its threads, since it last got anywhere. */
  cpuMs: number;
  /** Milliseconds by the wall clock in which it uses next to no processor time: the mark of a process that is stopped or starved. */
  idleMs: number;
  /** MiB of resident memory. */
  memoryMib: number;
  /** Milliseconds between two looks, if they may be rarer than usual. */
  pauseMs?: number;
}

export type Excess =
  | Exhausted
  /** It neither answered nor worked: nothing that a text can bring about. */
  | { kind: 'stalled'; note: string };

/** How many times `cpuMs` work may take that gets somewhere all the while: a right handler that polls has a hundred times the events of another. */
export const patience = 3;

/** What an idle process may use for housekeeping and still counts as idle. */
const idleCpuMs = 20;
/** The most that one look adds to the idle time: while this process or the whole machine was paused, nobody was idle. */
const glanceMsMax = 1_000;

/** Does `action` in the process `pid`, which calls `getsOn` whenever it has got somewhere. Resolves as it does, or with what the process exceeded first; the caller then kills the process. */
export async function within<T>(
  pid: number,
  allowance: Allowance,
  action: (getsOn: () => void) => Promise<T>,
): Promise<T | Excess> {
  const seen: Seen = { over: false, gotOnAtMs: 0 };
  const watching = watch(pid, allowance, seen);
  const acting = action(() => {
    if (seen.first && seen.last) seen.gotOnAtMs = seen.last.cpuMs - seen.first.cpuMs;
  });
  try {
    return await Promise.race([acting, watching.then<T | Excess>((excess) => excess ?? acting)]);
  } finally {
    seen.over = true;
    const last = (await readUsage(pid)) ?? seen.last;
    if (seen.first && last) putOnBill(Math.max(0, last.cpuMs - seen.first.cpuMs));
  }
}

/** What is known of the work so far: what the process had used before it, and at the latest look. */
interface Seen {
  over: boolean;
  /** Processor time used when it last got somewhere, as of the look before that. */
  gotOnAtMs: number;
  first?: Usage;
  last?: Usage;
}

/**
 * Resolves with the first limit that the process exceeds; with nothing once it is `over`. A look may fail, as where there are no more file
 * handles: the process has then used what it had used before, and is looked at again.
 */
async function watch(pid: number, allowance: Allowance, seen: Seen): Promise<Excess | undefined> {
  seen.first = seen.last = await readUsage(pid);
  let busyCpuMs = 0;
  let idleMs = 0;
  let lookedAt = performance.now();
  while (!seen.over) {
    await new Promise((resolve) => setTimeout(resolve, Math.max(usageSource.pauseMs, allowance.pauseMs ?? 0)));
    const usage = (await readUsage(pid)) ?? seen.last;
    if (seen.over) return undefined;
    const before = (seen.first ??= usage);
    seen.last = usage;
    const cpuMs = usage && before ? usage.cpuMs - before.cpuMs : 0;
    if (usage && before && usage.residentMib - before.residentMib > allowance.memoryMib)
      return { kind: 'exhausted', resource: 'memory', limit: allowance.memoryMib };
    if (cpuMs - seen.gotOnAtMs > allowance.cpuMs)
      return { kind: 'exhausted', resource: 'time', limit: allowance.cpuMs };
    if (cpuMs > patience * allowance.cpuMs)
      return { kind: 'exhausted', resource: 'time', limit: patience * allowance.cpuMs };

    const now = performance.now();
    idleMs += Math.min(now - lookedAt, glanceMsMax);
    lookedAt = now;
    if (cpuMs - busyCpuMs > idleCpuMs) [busyCpuMs, idleMs] = [cpuMs, 0];
    if (idleMs > allowance.idleMs)
      return {
        kind: 'stalled',
        note: `${cpuMs} ms of CPU time used, almost none in the last ${allowance.idleMs} ms`,
      };
  }
  return undefined;
}
