/** One job from beginning to end: take, judge, write the outcome. */
import pRetry from 'p-retry';
import { languageSchema } from '../contract/languages.ts';
import type { GradeRequest } from '../contract/request.ts';
import type { JudgingJob } from '../contract/queue.ts';
import { runReportSchema } from '../contract/run-report.ts';
import { wellFormedJson } from '../contract/text/sanitise.ts';
import { verdictSchema } from '../contract/verdict.ts';
import { billed } from '../grader/judge.ts';
import type { Judge } from '../grader/judge.ts';
import { backoff } from './backoff.ts';
import { createProgressNotes } from './progress-notes.ts';
import type { Finished, Records } from './records.ts';

export interface JobRunner {
  judge: Pick<Judge, 'grade' | 'run'>;
  records: Records;
  workerId: string;
  /** For trouble. */
  log: (line: string) => void;
  /** For each job that is done. */
  tell?: (line: string) => void;
}

/** How long an outcome is kept in hand while the database is away. Afterwards the job is judged again. */
const databaseAwayMs = 60_000;

/**
 * Judges and writes the outcome down. Throws where the judge itself failed, which is not an outcome: the job is then tried
 * again, and becomes a dead letter once that has failed often enough.
 */
export async function judgeJob(job: JudgingJob, runner: JobRunner): Promise<void> {
  const { judge, records, workerId, log, tell = log } = runner;
  const input = await records.take(job);
  if (input === null) return;
  const startedAt = performance.now();
  try {
    const request = { kata: input.kata, language: languageSchema.parse(input.language), source: input.source };
    const { result: finished, cpuMs } = await billed(() => outcomeOf(job, request, judge, records));
    const written = await pRetry(() => records.finish(finished, cpuMs), {
      ...backoff((error) => log(`worker: ${nameOf(job)} judged, waiting for the database: ${error.message}`)),
      maxRetryTime: databaseAwayMs,
    });
    const outcome = finished.kind === 'submission' ? finished.verdict.kind : finished.report.kind;
    tell(
      written
        ? `worker: ${nameOf(job)} ${input.kata}: ${outcome} in ${Math.round(performance.now() - startedAt)} ms`
        : `worker: ${nameOf(job)} already has a result`,
    );
  } catch (error) {
    // The page shows it waiting again while it waits again. Should this fail, taking the job puts it right.
    await records.handBack(workerId, job).catch(() => {});
    throw error;
  }
}

export const nameOf = ({ kind, id }: JudgingJob): string => `${kind} ${id}`;

/** Checks the judge's answer once more: a row that jsonb refuses, or that no page can read, would never be done. */
async function outcomeOf(
  job: JudgingJob,
  request: GradeRequest,
  judge: JobRunner['judge'],
  records: Records,
): Promise<Finished> {
  if (job.kind === 'run') {
    const report = runReportSchema.parse(wellFormedJson(await judge.run(request), Infinity));
    if (report.kind === 'internal-error') throw new Error(`the judge failed with ${report.id}`);
    return { kind: 'run', id: job.id, report };
  }
  const notes = createProgressNotes((schedules, of) => records.progress(job, schedules, of));
  try {
    const verdict = verdictSchema.parse(wellFormedJson(await judge.grade(request, notes.note), Infinity));
    if (verdict.kind === 'internal-error') throw new Error(`the judge failed with ${verdict.id}`);
    return { kind: 'submission', id: job.id, verdict };
  } finally {
    await notes.end();
  }
}
