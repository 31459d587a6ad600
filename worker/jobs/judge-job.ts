/** Judges a job that this worker has taken, and writes its progress and outcome. Gives up on one that fails on every try. */
import pRetry from 'p-retry';
import type { PgBoss } from 'pg-boss';
import { commandLine } from '#contract/command/command-line.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { deadJobQueue, jobSchema, type Job } from '#contract/job/queue.ts';
import type { GradeRequest } from '#contract/judge/request.ts';
import { languageSchema } from '#contract/language/languages.ts';
import { wellFormedJson } from '#contract/text/sanitise.ts';
import { minuteMs } from '#contract/time-units.ts';
import { internalErrorReport, internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { replayOrderSchema } from '#contract/verdict/replay.ts';
import { runOutcomeSchema, type RunReport } from '#contract/verdict/run-report.ts';
import { verdictSchema, type Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { recordArrival } from '#domain/work/attempt/measure-arrival.ts';
import { fallBack, type Trial } from '#domain/work/judging/fall-back.ts';
import type { Finished, JobInput, JobStore } from '#domain/work/judging/job-store.ts';
import { billed, type Judge } from '#grader/judge.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { ownJudgeFor } from '../katas/own-judge.ts';
import { judgeAlike } from '../katas/regrade.ts';
import { backoff } from '../outage/backoff.ts';
import { playAgain } from './play-again.ts';

export interface JobRunner {
  judge: Pick<Judge, 'grade' | 'run' | 'on'>;
  database: PrismaClient;
  store: JobStore;
  workerId: string;
  /** Logs problems. */
  log: (line: string) => void;
  /** Logs each finished job. */
  tell?: (line: string) => void;
}

/** How long to hold on to an outcome while the database is down. After that the job is judged again. */
const databaseAwayMs = minuteMs;

/**
 * Judges a job and records the outcome. Throws if the judge itself failed, which is not an outcome: the queue then
 * retries the job, and makes it a dead letter after too many failures. A kata's own suite would only fail again, so its
 * error is recorded at once. Like any internal error, it does not count, and is judged again later.
 */
export async function judgeJob(job: JobInput, runner: JobRunner): Promise<void> {
  const { database, store, workerId, log, tell = log } = runner;
  const startedAt = performance.now();
  try {
    const { kata, part, source } = job;
    const request = { kata, part, language: languageSchema.parse(job.language), source };
    const judge = isOwnKata(kata) ? await ownJudgeFor(job, runner) : runner.judge;
    const { result: finished, cpuMs } = await billed(() => judgedOutcome(job, request, judge, store));
    const judged = finished.kind === 'submission' && { ...finished, request };
    const patiently = <T>(write: () => Promise<T>): Promise<T> =>
      pRetry(write, {
        ...backoff((error) => log(`worker: ${jobName(job)} judged, waiting for the database: ${error.message}`)),
        maxRetryTime: databaseAwayMs,
      });
    const worker = unrestricted(database, 'worker');
    const trial: Trial = (kind, earlier) =>
      billed<Verdict | RunReport>(() => judge[kind]({ ...request, source: earlier }));
    // Before the verdict, so that the grade never looks final in between, and a worker's death loses nothing.
    const searchMs = judged ? await patiently(() => fallBack(worker, judged, trial)) : 0;
    const regraded = async (): Promise<number> =>
      judged && isOwnKata(kata) ? (await billed(() => judgeAlike(job.id, kata, judged.verdict, runner))).cpuMs : 0;
    const regradeMs = await patiently(regraded);
    const written = await patiently(() => store.finish(finished, cpuMs + searchMs + regradeMs));
    // The attempt may have ended while the verdict was being written, or an instructor may have applied a regrade.
    if (judged) await patiently(() => fallBack(worker, judged, trial));
    await patiently(regraded);
    const outcome = finished.kind === 'submission' ? finished.verdict : finished.report;
    // An own kata's instructors are told instead, because the operator cannot mend it.
    if (written && outcome.kind === 'internal-error' && !isOwnKata(kata))
      log(
        `ALERT internal-error ${outcome.id}: the suite of ${kata} failed on ${jobName(job)}. Its author must mend it`,
      );
    tell(
      written
        ? `worker: ${jobName(job)} ${job.kata}: ${outcome.kind} in ${Math.round(performance.now() - startedAt)} ms`
        : `worker: ${jobName(job)} already has a result`,
    );
  } catch (error) {
    // Makes the page show the job as queued again. If this fails, the next `take` corrects the row.
    await store.handBack(workerId, job).catch(() => {});
    throw error;
  }
}

/**
 * Estimates how much of a submission was pasted. In the site, every save would wait for this work. Call it before
 * judging, so that the figure is there with the verdict. Never rejects: the verdict matters more.
 */
export async function estimatePasting(database: PrismaClient, job: Job, log: (line: string) => void): Promise<void> {
  if (job.kind !== 'submission') return;
  try {
    await recordArrival(database, job.id);
  } catch (error) {
    log(`worker: submission ${job.id} has no estimate of pasting: ${String(error)}`);
  }
}

const jobName = ({ kind, id }: Job): string => `${kind} ${id}`;

/** Buries each job that reaches the dead-letter queue from now on. Polling is the fallback for NOTIFY. */
export async function buryDeadLetters(boss: PgBoss, store: JobStore, alert: (line: string) => void): Promise<void> {
  const options = { pollingIntervalSeconds: 2, notifyPollingIntervalSeconds: 2, batchSize: 1 };
  await boss.work(deadJobQueue, options, async ([letter]) => {
    const parsed = jobSchema.safeParse(letter?.data);
    if (parsed.success) await bury(parsed.data, store, alert);
  });
}

/** Ends a job that failed on every try as an internal error, unless it has an outcome, and alerts the operator. */
export async function bury(job: Job, store: JobStore, alert: (line: string) => void): Promise<void> {
  const task = await store.take(job);
  if (task === null) return;
  const about = { id: job.id, kata: task.kata };
  const written = await store.finish(
    job.kind === 'submission'
      ? { kind: 'submission', id: job.id, verdict: internalErrorVerdict(about) }
      : { kind: 'run', id: job.id, report: internalErrorReport(about) },
  );
  if (!written) return;
  const failure = `ALERT internal-error ${job.id}: gave up judging ${jobName(job)} (${task.kata}): every try failed to finish`;
  const byHand = isOwnKata(task.kata)
    ? 'After that, its instructors can choose Regrade in the assignment’s Results.'
    : `To judge it yourself: ${commandLine('regrade', '--apply')}`;
  const remedy = `Workers try again for about a day after the first failure. ${byHand}`;
  alert(job.kind === 'submission' ? `${failure}. ${remedy}` : failure);
}

/** Validates the judge's answer again: a job whose row jsonb refuses, or no page can read, would never finish. */
async function judgedOutcome(
  job: JobInput,
  request: GradeRequest,
  judge: Pick<Judge, 'grade' | 'run'>,
  store: JobStore,
): Promise<Finished> {
  if (job.kind === 'run') {
    const order = replayOrderSchema.optional().parse(job.order);
    const outcome = await (order ? playAgain(judge, request, order) : judge.run(request));
    const report = runOutcomeSchema.parse(wellFormedJson(outcome, Infinity));
    if (report.kind === 'internal-error' && !report.kataError) throw new Error(`the judge failed with ${report.id}`);
    return { kind: 'run', id: job.id, report };
  }
  const notes = createProgressNotes((schedules, of) => store.progress(job, schedules, of));
  try {
    const verdict = verdictSchema.parse(wellFormedJson(await judge.grade(request, notes.note), Infinity));
    if (verdict.kind === 'internal-error' && !verdict.kataError) throw new Error(`the judge failed with ${verdict.id}`);
    return { kind: 'submission', id: job.id, verdict };
  } finally {
    await notes.end();
  }
}

/** Writes progress at intervals, one note at a time. The judge never waits for a note, and a failed one is dropped. */
export function createProgressNotes(
  write: (schedules: number, of: number) => Promise<void>,
  everyMs = 500,
  now = () => performance.now(),
) {
  let writing: Promise<void> | undefined;
  let lastAt = -Infinity;
  let ended = false;
  return {
    note(schedules: number, of: number): void {
      if (ended || writing !== undefined || now() - lastAt < everyMs) return;
      lastAt = now();
      writing = write(schedules, of)
        .catch(() => {})
        .finally(() => {
          writing = undefined;
        });
    },
    /** Resolves once no write is in progress. None begins afterwards. */
    async end(): Promise<void> {
      ended = true;
      await writing;
    },
  };
}
