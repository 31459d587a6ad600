/**
 * A worker's slots. Each takes the job whose turn it is, finishes it, and takes the next.
 *
 * One extra slot serves only newcomers. It opens when all others are busy and either one learner holds two of them or
 * all are slow: an endless loop, for example, runs for five seconds. It judges alongside the others, because a busy
 * machine makes a job slower but never changes a verdict.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { PgBoss } from 'pg-boss';
import { judgingJobSchema, judgingQueue } from '../contract/queue.ts';
import type { JudgingJob } from '../contract/queue.ts';
import { takeTurn, type Taking, type Turn, type Whose } from './take-turn.ts';

export interface SlotContext extends Taking {
  boss: Pick<PgBoss, 'fetch' | 'complete' | 'fail' | 'touch'>;
  /** Rejects if the job should be retried. */
  judge(job: JudgingJob): Promise<void>;
  log(line: string): void;
}

export interface JobSlots {
  /** Makes every free slot look for a job now, instead of in a while. */
  lookNow(): void;
  /** Stops taking jobs. Resolves when all current jobs have finished, or have been handed back after `graceMs`. */
  stop(graceMs: number): Promise<void>;
}

/** How often a free slot polls for jobs that it was not notified of. */
const lookMs = 2000;
/** How often the newcomers' slot checks whether the others are held up. */
const glanceMs = 250;
/** Longer than nearly every verdict takes. */
const longMs = 1000;
/** Well within the queue's heartbeat interval, after which a job counts as lost. */
const beatMs = 4000;
/** A pause after our own failure: a shortage of memory or processes may be over in a second. */
const pauseAfterFailureMs = 1000;

export function startSlots(slots: number, context: SlotContext): JobSlots {
  const { boss, log } = context;
  /** The current jobs and their start times, including the newcomers' slot. */
  const inHand = new Map<Turn, { whose: Whose; since: number }>();
  let stopping = false;
  let handedBack = false;
  let bell = Promise.withResolvers<void>();

  const lookNow = (): void => {
    bell.resolve();
    bell = Promise.withResolvers();
  };
  const othersAreHeldUp = (): boolean => {
    const others = [...inHand].filter(([, { whose }]) => whose === 'anybody');
    if (others.length < slots) return false;
    const people = new Set(others.map(([{ account }]) => account));
    return people.size < slots || others.every(([, { since }]) => performance.now() - since > longMs);
  };

  async function seeThrough(job: Turn): Promise<void> {
    const beating = setInterval(() => void boss.touch(judgingQueue, job).catch(() => undefined), beatMs).unref();
    try {
      const parsed = judgingJobSchema.safeParse(job.data);
      if (parsed.success) await context.judge(parsed.data);
      else log(`worker: dropped a malformed job: ${job.id}`);
      await boss.complete(judgingQueue, job);
    } catch (error) {
      // Stopping killed the job's sandbox, and another worker may have the job by now.
      if (handedBack) return;
      log(`worker: job ${job.id} failed and will be retried: ${String(error)}`);
      await pause(pauseAfterFailureMs);
      await boss.fail(judgingQueue, job, { message: String(error) });
    } finally {
      clearInterval(beating);
    }
  }

  async function runSlot(whose: Whose): Promise<void> {
    while (!stopping) {
      const rung = bell.promise;
      try {
        const job = whose === 'anybody' || othersAreHeldUp() ? await takeTurn(whose, context) : null;
        if (job !== null) {
          inHand.set(job, { whose, since: performance.now() });
          await seeThrough(job).finally(() => inHand.delete(job));
          continue;
        }
      } catch (error) {
        // The database is down, and the queue with it. Once it is back, the queue delivers the unfinished job again.
        log(`worker: queue: ${error instanceof Error ? error.message : String(error)}`);
      }
      await unless(rung, whose === 'anybody' ? lookMs : glanceMs);
    }
  }

  const running = Promise.all([...Array.from({ length: slots }, () => runSlot('anybody')), runSlot('newcomers')]);
  return {
    lookNow,
    async stop(graceMs) {
      stopping = true;
      lookNow();
      await unless(running, graceMs);
      handedBack = true;
      await Promise.all([...inHand.keys()].map((job) => putBack(job, context)));
    },
  };
}

/**
 * Returns a job to the queue as if it had never been taken. Failing it would use up a retry, and four restarts would
 * end it as an internal error.
 */
const putBack = ({ id, retryCount }: Turn, { database }: Taking): Promise<number> => database.$executeRaw`
  update pgboss.job set state = 'created', started_on = null, heartbeat_on = null
  where name = ${judgingQueue} and id = ${id}::uuid and state = 'active' and retry_count = ${retryCount}`;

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
