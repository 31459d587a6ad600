/**
 * Gives the site priority when it shares processors with the judge, because a slow save costs a learner more than a
 * slow verdict.
 */
import { getPriority } from 'node:os';
import { lowerSession, lowerThreads } from '#grader/sandbox/confine/priority.ts';
import type { InstallationOptions } from './installation.ts';

/**
 * A third of the usual share, which is plenty for heartbeats and deadlines. The worker's children get a thirtieth
 * (`childNiceness`). Their limits count processor time, not waiting.
 */
export const workerNiceness = 5;

/** An `onProcess` that lowers the worker's priority at every start. The worker must lead a session of its own. */
export const siteFirst =
  (parts: InstallationOptions['parts']) =>
  (part: string, pid: number): void => {
    if (part !== 'worker' || !parts.includes('web')) return;
    // The site inherits our niceness, so the worker's counts from there.
    lowerThreads(pid, Math.min(getPriority() + workerNiceness, 19));
    lowerSession(pid, workerNiceness);
  };
