/**
 * A worker's slots. While one is free and a job may be waiting, the worker takes the job whose turn it is.
 *
 * Four extra slots open only when those are busy. They judge alongside the others, because a busy machine makes a job
 * slower but never changes a verdict:
 *
 * - one for exams, while a slot holds other work, so that an exam need not wait for that to end;
 * - one for runs, which therefore wait for no verdict;
 * - one for newcomers, if one learner holds two slots or all are slow: an endless loop runs for five seconds;
 * - one for other cohorts or exams, if all are slow and that one is taken too, as it is when a cohort's kata is slow.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { PgBoss } from 'pg-boss';
import { jobQueue, type Job } from '#contract/job/queue.ts';
import type { JobInput } from '#domain/work/judging/job-store.ts';
import { takeTurn, type Taking, type TakenJob, type Whose } from '#domain/work/judging/take-turn.ts';
import { puttingBack } from '#prisma/queue/writes.ts';

export interface SlotContext extends Taking {
  boss: Pick<PgBoss, 'complete' | 'fail' | 'touch'>;
  /** Finishes the job, or rejects if it should be retried. */
  judge(job: JobInput): Promise<void>;
  /** Called when a slot has found no job. */
  onIdle?(): void;
  log(line: string): void;
}

export interface JobSlots {
  /** Says that a job may be waiting, and its kind if that is known. */
  lookNow(kind?: Job['kind']): void;
  /** How many slots are free, with no job that may be waiting for them. */
  idleCount(): number;
  /** Stops taking jobs. Resolves when all current jobs have finished, or have been handed back after `graceMs`. */
  stop(graceMs: number): Promise<void>;
}

/** For examinees, runners, newcomers and outsiders. */
export const extraSlots = 4;

/** How often a worker with a free slot polls for jobs that it was not notified of. */
const lookMs = 2000;
/** How often the last two extra slots check whether the others are held up. */
const glanceMs = 250;
/** Longer than nearly every verdict takes. */
const longMs = 1000;
/** Well within the queue's heartbeat interval, after which a job counts as lost. */
const beatMs = 4000;
/** A pause after our own failure: a shortage of memory or processes may be over in a second. */
const pauseAfterFailureMs = 1000;

export function startSlots(slots: number, context: SlotContext): JobSlots {
  const { boss, log } = context;
  /** The current jobs and their start times, including the extra slots. */
  const inHand = new Map<TakenJob, { whose: Whose; since: number }>();
  let stopping = false;
  let handedBack = false;
  let isTaking = false;
  /** False while the queue is known to hold nothing for such a slot, which spares asking it. */
  const mayWait: Record<Whose, boolean> = {
    anybody: true,
    examinees: true,
    runners: true,
    newcomers: true,
    outsiders: true,
  };
  let wake = (): void => undefined;

  const expectJobs = ({ moreRuns, moreExams }: Pick<TakenJob, 'moreRuns' | 'moreExams'>): void => {
    mayWait.runners ||= moreRuns;
    mayWait.examinees ||= moreExams;
    mayWait.anybody = mayWait.newcomers = mayWait.outsiders = true;
    wake();
  };
  const lookNow: JobSlots['lookNow'] = (kind) => expectJobs({ moreRuns: kind !== 'submission', moreExams: true });
  const isFree = (extra: Whose): boolean => [...inHand.values()].every(({ whose }) => whose !== extra);
  const freeSlot = (): Whose | null => {
    const others = [...inHand].filter(([, { whose }]) => whose === 'anybody');
    if (others.length < slots) return 'anybody';
    const holdsOtherWork = [...inHand.keys()].some(({ isExam }) => !isExam);
    if (mayWait.examinees && holdsOtherWork && isFree('examinees')) return 'examinees';
    if (mayWait.runners && isFree('runners')) return 'runners';
    const areSlow = others.every(([, { since }]) => performance.now() - since > longMs);
    if (!isFree('newcomers')) return areSlow && isFree('outsiders') ? 'outsiders' : null;
    const people = new Set(others.map(([{ account }]) => account));
    return people.size < slots || areSlow ? 'newcomers' : null;
  };
  const idleCount = (): number => (mayWait.anybody || isTaking ? 0 : Math.max(0, slots - inHand.size));

  async function seeThrough(job: TakenJob): Promise<void> {
    const beating = setInterval(() => void boss.touch(jobQueue, job).catch(() => undefined), beatMs).unref();
    try {
      await (job.input === null ? boss.complete(jobQueue, job) : context.judge(job.input));
    } catch (error) {
      // Stopping killed the job's sandbox, and another worker may have the job by now.
      if (handedBack) return;
      log(`worker: job ${job.id} failed and will be retried: ${String(error)}`);
      await pause(pauseAfterFailureMs);
      await boss.fail(jobQueue, job, { message: String(error) });
      lookNow();
    } finally {
      clearInterval(beating);
    }
  }

  /** The database is down, and the queue with it. Once it is back, the queue delivers an unfinished job again. */
  const note = (error: unknown): void =>
    log(`worker: queue: ${error instanceof Error ? error.message : String(error)}`);
  const working = new Set<Promise<void>>();

  async function fill(whose: Whose): Promise<void> {
    // Before the statement, because news that arrives during it may be of a job that it cannot see.
    mayWait[whose] = false;
    if (whose === 'anybody') mayWait.examinees = mayWait.runners = mayWait.newcomers = mayWait.outsiders = false;
    isTaking = true;
    const job = await takeTurn(whose, context).finally(() => (isTaking = false));
    if (job === null) return;
    if (job.more) expectJobs(job);
    inHand.set(job, { whose, since: performance.now() });
    const work = seeThrough(job)
      .catch(note)
      .finally(() => {
        inHand.delete(job);
        working.delete(work);
        // Its owner's next job may now suit an extra slot.
        mayWait.runners ||= mayWait.anybody && job.input?.kind !== 'submission';
        mayWait.examinees ||= mayWait.anybody && job.isExam;
        mayWait.newcomers ||= mayWait.anybody;
        mayWait.outsiders ||= mayWait.anybody;
        wake();
      });
    working.add(work);
  }

  async function run(): Promise<void> {
    while (!stopping) {
      const whose = freeSlot();
      if (idleCount() > 0) context.onIdle?.();
      if (whose !== null && mayWait[whose]) await fill(whose).catch(note);
      else await unless(new Promise<void>((resolve) => (wake = resolve)), mayWait.newcomers ? glanceMs : lookMs);
    }
    await Promise.all(working);
  }

  const polling = setInterval(lookNow, lookMs).unref();
  const running = run();
  return {
    lookNow,
    idleCount,
    async stop(graceMs) {
      stopping = true;
      clearInterval(polling);
      wake();
      await unless(running, graceMs);
      handedBack = true;
      await Promise.all([...inHand.keys()].map((job) => context.reader.database.$executeRaw(puttingBack(job))));
    },
  };
}

/** Waits for `ms`, unless `early` resolves first. */
function unless(early: Promise<unknown>, ms: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    void early.then(() => {
      clearTimeout(timer);
      resolve();
    });
  });
}
