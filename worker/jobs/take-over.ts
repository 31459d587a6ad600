/** Requeues a dead worker's jobs at once, instead of waiting for pg-boss' heartbeat to time out. */
import type { PgBoss } from 'pg-boss';
import { jobQueue, type Job } from '#contract/job/queue.ts';
import type { Presence } from '../status/presence.ts';
import type { JobStore } from './job-store.ts';

/**
 * Checks every other worker that holds a job. Any number of workers may do this at once: only one puts the row back,
 * and failing the same try twice has no further effect. Returns how many jobs were requeued.
 */
export async function takeOver(boss: PgBoss, store: JobStore, presence: Presence): Promise<number> {
  let count = 0;
  for (const workerId of await store.othersAtWork()) {
    if (!(await presence.isGone(workerId))) continue;
    for (const job of await store.handBack(workerId)) {
      await requeue(boss, job);
      count += 1;
    }
  }
  return count;
}

/** Fails the dead worker's try so that the next can begin. A job with no retries left becomes a dead letter. */
async function requeue(boss: PgBoss, job: Job): Promise<void> {
  const found = await boss.getJobById(jobQueue, job.id);
  if (found === null) await boss.send(jobQueue, job, { id: job.id });
  // Name the try, so that a newer one is left alone if this one has ended meanwhile.
  else if (found.state === 'active')
    await boss.fail(jobQueue, { id: job.id, retryCount: found.retryCount }, { message: 'the worker died' });
}
