/**
 * Gives the site priority when it shares processors with the judge, because a slow save costs a learner more than a
 * slow verdict.
 *
 * Niceness cannot say "behind our pages only": the judge gets the same fraction of a page's share as of any other
 * program's. On two cores, sandboxes at niceness 15 got about a twentieth of a busy neighbour's time. At 0 they got as
 * much, but pages under load took 2.3 times as long, and at 5 still 1.2 times. So `JUDGE_PRIORITY` lets the operator
 * choose. A control group of its own, such as a container or ops/deploy/quorum-dojo.service, gives the installation
 * both, but we may not assume the right to create one.
 */
import { getPriority } from 'node:os';
import { lowerSession, lowerThreads } from '#grader/sandbox/confine/priority.ts';
import type { Settings } from '../settings.ts';
import type { InstallationOptions } from './installation.ts';

/**
 * A third of the usual share, which is plenty for heartbeats and deadlines. The worker's children get a thirtieth
 * (`childNiceness`). Their limits count processor time, not waiting.
 */
export const workerNiceness = 5;

/** An `onProcess` that lowers the worker's priority at every start. The worker must lead a session of its own. */
export const siteFirst =
  (parts: InstallationOptions['parts'], priority: Settings['judgePriority']) =>
  (part: string, pid: number): void => {
    if (part !== 'worker' || !parts.includes('web') || priority === 'normal') return;
    // The site inherits our niceness, so the worker's counts from there.
    lowerThreads(pid, Math.min(getPriority() + workerNiceness, 19));
    lowerSession(pid, workerNiceness);
  };
