/** Enforces a process's limits for one request, by polling the operating system's counters. */
import { totalCpuMsOf } from '../limits.ts';
import type { Exhausted } from '../outcome.ts';
import { readUsage, usageSource, type Usage } from './process-usage.ts';
import { putOnBill } from './processor-time.ts';
import { supply } from './supply.ts';

/** What a process may use, on top of what it had used when the request began. */
export interface Allowance {
  /** Milliseconds of CPU time, over all its threads, since it last reported progress. */
  cpuMs: number;
  /** See `Limits` for these two. */
  cpuFactor?: number | undefined;
  earningExecutions?: number | undefined;
  /** Wall-clock milliseconds with almost no CPU time used, which indicates a stopped or starved process. */
  idleMs: number;
  /** MiB of resident memory. */
  memoryMib: number;
  /** Further MiB, for the judge's own records. */
  roomMib?: number | undefined;
  /** The least milliseconds between two polls, if they may be rarer than usual. */
  pauseMs?: number;
}

export type Excess =
  | Exhausted
  /** The process neither answered nor used CPU time. A submission cannot cause this. */
  | { kind: 'stalled'; note: string };

/** What a job has done in all. `suiteMs` is the CPU time that was its suite's. */
interface Work {
  events: number;
  executions: number;
  suiteMs: number;
}

/** Reports progress, with any counts that are known. */
export type GetsOn = (work?: Partial<Work>) => void;

/** CPU time that a process may spend on housekeeping and still count as idle. */
const idleCpuMs = 20;
/**
 * The most that one poll adds to the idle time. A pause of this process or the whole machine must not count as idling.
 */
const glanceMsMax = 1_000;

/** Faster than a process gains resident memory: the kernel must clear every page first. */
const mibPerMsMax = 8;
/** More threads than a submission keeps busy, with the engine's compilers and collectors. */
const threadsMax = 8;
/** Bounds the pause however much is left, because a progress report is dated by the poll before it. */
const pauseMsMax = 50;

/** Polling is dear, so the next poll waits until the process could first have used up what it has `left`. */
export const pauseMsBefore = (left: Usage): number =>
  Math.max(usageSource.pauseMs, Math.min(left.residentMib / mibPerMsMax, left.cpuMs / threadsMax, pauseMsMax));

/**
 * Watches the process `pid` during `action`, which calls `getsOn` whenever it makes progress. Resolves with the
 * action's result, or with the first limit that the process exceeded. In that case the caller must kill the process.
 */
export async function within<T>(
  pid: number,
  allowance: Allowance,
  action: (getsOn: GetsOn) => Promise<T>,
): Promise<T | Excess> {
  const seen: Seen = { over: false, gotOnAtMs: 0, events: 0, executions: 0, suiteMs: 0 };
  const watching = watch(pid, allowance, seen);
  const acting = action(({ events = seen.events, executions = 0, suiteMs = seen.suiteMs } = {}) => {
    seen.events = events;
    // A pulse counts every execution, and a progress report only those of the search.
    seen.executions = Math.max(seen.executions, executions);
    seen.suiteMs = suiteMs;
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

/** The watch's state: the process's usage at the start and at the latest poll. */
interface Seen extends Work {
  over: boolean;
  /** CPU time used at the last progress report, as of the poll before it. */
  gotOnAtMs: number;
  first?: Usage;
  last?: Usage;
}

/**
 * Resolves with the first limit that the process exceeds, or with undefined once the watch is `over`. A poll may fail,
 * for example if file handles run out. The previous reading then stands until the next poll.
 */
async function watch(pid: number, allowance: Allowance, seen: Seen): Promise<Excess | undefined> {
  seen.first = seen.last = await readUsage(pid);
  let busyCpuMs = 0;
  let notedCpuMs = 0;
  let idleMs = 0;
  let lookedAt = performance.now();
  let left: Usage = { cpuMs: allowance.cpuMs, residentMib: allowance.memoryMib };
  while (!seen.over) {
    await new Promise((resolve) => setTimeout(resolve, Math.max(pauseMsBefore(left), allowance.pauseMs ?? 0)));
    if (seen.over) return undefined;
    const usage = (await readUsage(pid)) ?? seen.last;
    if (seen.over) return undefined;
    const before = (seen.first ??= usage);
    seen.last = usage;
    const cpuMs = usage && before ? usage.cpuMs - before.cpuMs : 0;
    const grownMib = (usage && before ? usage.residentMib - before.residentMib : 0) - (allowance.roomMib ?? 0);
    if (grownMib > allowance.memoryMib) return { kind: 'exhausted', resource: 'memory', limit: allowance.memoryMib };
    if (cpuMs - seen.gotOnAtMs > allowance.cpuMs)
      return { kind: 'exhausted', resource: 'time', limit: allowance.cpuMs };
    const totalMs = totalCpuMsOf(allowance, seen.events, seen.executions);
    if (cpuMs - seen.suiteMs > totalMs) return { kind: 'exhausted', resource: 'time', limit: totalMs };
    const cpuMsMax = Math.min(seen.gotOnAtMs + allowance.cpuMs, totalMs + seen.suiteMs);
    left = { cpuMs: cpuMsMax - cpuMs, residentMib: allowance.memoryMib - grownMib };

    const now = performance.now();
    const glanceMs = Math.min(now - lookedAt, glanceMsMax);
    supply.note(cpuMs - notedCpuMs, now - glanceMs, now);
    notedCpuMs = cpuMs;
    idleMs += glanceMs;
    lookedAt = now;
    if (cpuMs - busyCpuMs > idleCpuMs) {
      busyCpuMs = cpuMs;
      idleMs = 0;
    }
    if (idleMs > allowance.idleMs)
      return {
        kind: 'stalled',
        note: `${cpuMs} ms of CPU time used, almost none in the last ${allowance.idleMs} ms`,
      };
  }
  return undefined;
}
