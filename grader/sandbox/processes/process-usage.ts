/**
 * Reads another process's CPU time and memory from the operating system.
 *
 * This is not pidusage, because the watcher polls up to every 4 ms to enforce limits. Measured over 2,000 polls on
 * Linux, pidusage 4.1 took 200 to 420 µs of CPU time per poll, against 30 µs here. It also reads through libuv's thread
 * pool, so with four password hashes in that pool one poll took 72 ms, against 0.1 ms here.
 */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { daySeconds } from '#contract/time-units.ts';

export interface Usage {
  /** Milliseconds of CPU time since the process started, over all its threads. */
  cpuMs: number;
  /** MiB of memory resident now. */
  residentMib: number;
}

/** The kernel counts in ticks, and has reported 100 per second to user space on every architecture for decades. */
const msPerTick = 10;
const mibPerPage = pageBytes() / 1_048_576;

/** How this machine reports usage, and the shortest pause between two polls. */
export const usageSource: { name: '/proc' | 'ps'; pauseMs: number } = existsSync('/proc/self/statm')
  ? { name: '/proc', pauseMs: 4 }
  : { name: 'ps', pauseMs: 100 };

/** Undefined if the process no longer exists. */
export async function readUsage(pid: number): Promise<Usage | undefined> {
  return usageSource.name === '/proc' ? readProc(pid) : readPs(pid);
}

/**
 * The most MiB that the process has ever had resident. Without /proc it is only what is resident now. Undefined if the
 * process no longer exists.
 */
export async function readPeakMib(pid: number): Promise<number | undefined> {
  if (usageSource.name === 'ps') return (await readPs(pid))?.residentMib;
  try {
    const peakKib = /^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    return peakKib === undefined ? readProc(pid)?.residentMib : Number(peakKib) / 1_024;
  } catch {
    return undefined;
  }
}

function readProc(pid: number): Usage | undefined {
  try {
    // Node reads UTF-8 in one native call. Any other encoding allocates a buffer per read.
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The command's name may hold anything, in parentheses; fields 14 and 15 are user and system time.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const pages = Number(readFileSync(`/proc/${pid}/statm`, 'utf8').split(' ')[1]);
    return { cpuMs: (Number(fields[11]) + Number(fields[12])) * msPerTick, residentMib: pages * mibPerPage };
  } catch {
    return undefined;
  }
}

function readPs(pid: number): Promise<Usage | undefined> {
  return new Promise((resolve) => {
    execFile('ps', ['-o', 'rss=,time=', '-p', String(pid)], (error, stdout) => {
      const [rssKib, time] = stdout.trim().split(/\s+/);
      if (error || !rssKib || !time) return resolve(undefined);
      resolve({ cpuMs: parsePsTime(time) * 1_000, residentMib: Number(rssKib) / 1_024 });
    });
  });
}

/** Converts `[[days-]hours:]minutes:seconds` to seconds. Some systems add a fraction. */
export function parsePsTime(time: string): number {
  const [clock = '', days = '0'] = time.split('-').reverse();
  return clock.split(':').reduce((sum, part) => sum * 60 + Number(part), 0) + Number(days) * daySeconds;
}

/**
 * The page size: this process's resident bytes (from Node) divided by its resident pages (from the kernel), rounded to
 * a power of two.
 */
function pageBytes(): number {
  try {
    const pages = Number(readFileSync('/proc/self/statm', 'latin1').split(' ')[1]);
    return 2 ** Math.round(Math.log2(process.memoryUsage.rss() / pages));
  } catch {
    return 4_096;
  }
}
