/** A worker's other duties: it ends attempts whose time is up, and buries jobs that failed on every try. */
import type { JobResult, PgBoss } from 'pg-boss';
import {
  deadJobQueue,
  deadlineSchema,
  deadlineQueue,
  jobSchema,
  type Deadline,
  type Job,
} from '#contract/job/queue.ts';

export interface WorkLoop {
  bury(job: Job): Promise<void>;
  expire(job: Deadline): Promise<unknown>;
}

/** Polling is the fallback for NOTIFY. An idle worker polls at this interval. */
const polling = { pollingIntervalSeconds: 2, notifyPollingIntervalSeconds: 2 };

/** Small, because a dead worker's batch waits for its heartbeat to run out. */
const inBatches = { ...polling, batchSize: 10, perJobResults: true } as const;

export async function startWorking(boss: PgBoss, loop: WorkLoop): Promise<void> {
  await boss.work(deadJobQueue, { ...polling, batchSize: 1 }, async ([job]) => {
    const parsed = jobSchema.safeParse(job?.data);
    if (parsed.success) await loop.bury(parsed.data);
  });
  // Deadlines do not queue behind submissions, because a whole class may end in the same minute.
  const deadlines: string = await boss.work(deadlineQueue, inBatches, async (jobs) => {
    const results: JobResult[] = [];
    for (const job of jobs) results.push(await meetDeadline(job, loop));
    // Otherwise pg-boss would wait out its polling interval before it looks for the next jobs.
    boss.notifyWorker(deadlines);
    return results;
  });
}

/** Never rejects, so that one attempt's failure keeps no other open. */
async function meetDeadline({ id, data }: { id: string; data: unknown }, loop: WorkLoop): Promise<JobResult> {
  const parsed = deadlineSchema.safeParse(data);
  try {
    if (parsed.success) await loop.expire(parsed.data);
    return { id, status: 'completed' };
  } catch (error) {
    return { id, status: 'failed', output: { message: String(error) } };
  }
}
