/**
 * Gives the site priority when it shares processors with the judge, because a slow save costs a learner more than a
 * slow verdict.
 */
import { writeFileSync } from 'node:fs';
import { getPriority, setPriority } from 'node:os';
import type { InstallationOptions } from './installation.ts';

/**
 * About a third of the usual share, so that verdicts still come on a busy machine. Their limits count processor time,
 * not waiting.
 */
export const workerNiceness = 5;

/**
 * An `onProcess` that lowers the worker's priority, which its children inherit. The worker must lead a session of its
 * own.
 */
export const siteFirst =
  (parts: InstallationOptions['parts']) =>
  (part: 'web' | 'worker', pid: number): void => {
    if (part !== 'worker' || !parts.includes('web')) return;
    try {
      setPriority(pid, Math.max(workerNiceness, getPriority(pid)));
      // Linux may share the processors among sessions first, and then a process's niceness counts only within its own.
      writeFileSync(`/proc/${pid}/autogroup`, String(workerNiceness), { flag: 'r+' });
    } catch {
      // The system has no such groups or refuses, or the worker is gone already. It judges at any priority.
    }
  };
