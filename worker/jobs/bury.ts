/** Ends a job that failed on every try. The learner sees that it was our failure, and the operator gets an alert. */
import { internalErrorReport, internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Job } from '#contract/job/queue.ts';
import { nameOf } from './judge-job.ts';
import type { JobStore } from './job-store.ts';

/** Records an internal error as the outcome, unless the job already has one. */
export async function bury(job: Job, store: JobStore, alert: (line: string) => void): Promise<void> {
  const task = await store.take(job);
  if (task === null) return;
  const about = { id: job.id, kata: task.kata };
  const written = await store.finish(
    job.kind === 'submission'
      ? { kind: 'submission', id: job.id, verdict: internalErrorVerdict(about) }
      : { kind: 'run', id: job.id, report: internalErrorReport(about) },
  );
  if (written)
    alert(`ALERT internal-error ${job.id}: gave up judging ${nameOf(job)} (${task.kata}): every try failed to finish`);
}
