/** Estimates how much of a submission was pasted. In the site, every save would wait for this work. */
import type { Job } from '#contract/job/queue.ts';
import { recordArrival } from '#domain/work/attempt/measure-arrival.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';

/** Call it before judging, so that the figure is there with the verdict. Never rejects: the verdict matters more. */
export async function estimatePasting(database: PrismaClient, job: Job, log: (line: string) => void): Promise<void> {
  if (job.kind !== 'submission') return;
  try {
    await recordArrival(database, job.id);
  } catch (error) {
    log(`worker: submission ${job.id} has no estimate of pasting: ${String(error)}`);
  }
}
