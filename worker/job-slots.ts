/**
 * The slots in which a worker judges: each takes the job whose turn it is, sees it through, and takes the next.
 *
 * One more slot is for newcomers alone. It opens while all others are busy and somebody has two of them, or each takes long: an endless loop,
 * say, is ended after five seconds only. It judges while the others go on, as a busy machine makes a judging longer and never changes a verdict.
 */
import { setTimeout as pause } from 'node:timers/promises';
import type { PgBoss } from 'pg-boss';
import { judgingJobSchema, judgingQueue } from '../contract/queue.ts';
import type { JudgingJob } from '../contract/queue.ts';
import { takeTurn, type Taking, type Turn, type Whose } from './take-turn.ts';

export interface SlotContext extends Taking {
  boss: Pick<PgBoss, 'fetch' | 'complete' | 'fail' | 'touch'>;
  /** Rejects where the job is to be tried again. */
  judge(job: JudgingJob): Promise<void>;
  log(line: string): void;
}

export interface JobSlots {
  /** Makes every free slot look for a job now, instead of in a while. */
  lookNow(): void;
  /** Takes nothing more; resolves when everything in hand is done, or was handed back after `graceMs`. */
  stop(graceMs: number): Promise<void>;
}

/** How often a free slot looks for what it has not been told of. */
const lookMs = 2000;
/** How often the newcomers' slot looks whether the others are held up. */
const glanceMs = 250;
/** Longer than nearly every verdict takes. */
const longMs = 1000;
/** Well within the queue's heartbeat, after which a job is taken for lost. */
const beatMs = 4000;
/** After a failure of ours: what is out of memory or of processes now may not be so in a second. */
const pauseAfterFailureMs = 1000;

export function startSlots(slots: number, context: SlotContext): JobSlots {
  const { boss, log } = context;
  /** Everything in hand, the newcomers' slot included, and since when. */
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
      // The stop has ended the sandbox under it, and the job may be another worker's by now.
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
        // The database is away, and the queue with it: what was in hand is looked for there once it is back.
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

/** Undoes the taking of a job. Failing it would use up one of its retries, and four restarts would end it as an internal error. */
const putBack = ({ id, retryCount }: Turn, { database }: Taking): Promise<number> => database.$executeRaw`
  update pgboss.job set state = 'created', started_on = null, heartbeat_on = null
  where name = ${judgingQueue} and id = ${id}::uuid and state = 'active' and retry_count = ${retryCount}`;

/** Waits for `ms`, unless `early` resolves before. */
function unless(early: Promise<unknown>, ms: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms);
    void early.then(() => {
      clearTimeout(timer);
      resolve();
    });
  });
}
