/**
 * A worker takes jobs from the queue, judges them and writes the outcomes. Run any number, on any machine that can
 * reach the database. jobs/job-slots.ts takes each job, and jobs/judge-job.ts sees it through.
 *
 *     DATABASE_URL=postgresql://… node worker/main.ts
 *
 * It stops on SIGINT or SIGTERM, or when the process that forked it exits. It then finishes its current jobs or hands
 * them back. The connection must be direct: NOTIFY does not work through a transaction pooler.
 */
import { randomUUID } from 'node:crypto';
import { availableParallelism } from 'node:os';
import pRetry from 'p-retry';
import { PgBoss } from 'pg-boss';
import { z } from 'zod';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { readAddedLanguages } from '#contract/command/added-languages.ts';
import { kataTaskWaits } from '#contract/folder/task.ts';
import { jobChannel, jobKinds, type Job } from '#contract/job/queue.ts';
import { inspectionWaits } from '#contract/language/inspecting.ts';
import { describeError } from '#contract/log/log-text.ts';
import { createLog } from '#contract/log/log.ts';
import { hourSeconds, minuteMs } from '#contract/time-units.ts';
import { readSeedKey } from '#domain/seed-key.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { rejudgeDue, retryLapsed, sendLost } from '#domain/work/judging/lost-jobs.ts';
import { hasToolchain } from '#grader/engines.ts';
import { createJudge } from '#grader/judge.ts';
import { createPrisma } from '#prisma/client.ts';
import { poolOptions, queuePoolSize } from '#prisma/connection.ts';
import { sweepDeadlines } from './deadlines/expire.ts';
import { startInspections, sweepInspections } from './inspections.ts';
import { extraSlots, startSlots, type JobSlots } from './jobs/job-slots.ts';
import { buryDeadLetters, estimatePasting, judgeJob } from './jobs/judge-job.ts';
import { startTasks } from './katas/tasks.ts';
import { backoff } from './outage/backoff.ts';
import { createQuietLog } from './outage/quiet-log.ts';
import { createHeartbeat } from './status/heartbeat.ts';
import { watchLanguages } from './status/languages.ts';

const environment = z.object({
  DATABASE_URL: z.string('DATABASE_URL must be set.'),
  JUDGE_CHILDREN: z.coerce
    .number()
    .int()
    .min(1)
    .max(64)
    .default(() => Math.min(availableParallelism(), 64)),
  DATA_DIR: z.string().default('.data'),
  ADDED_LANGUAGES: z.string().default(''),
  DATABASE_BUILT_IN: z.string().default('0'),
});

/**
 * How long a stopping worker waits for its current jobs before it hands them back. ops/server/supervise.ts waits longer
 * than this for the worker.
 */
const graceMs = 5000;
const deadlinesMs = 1000;
const beatMs = 3000;
const lapsedMs = 5000;
const abandonedMs = 2000;
const rejudgeMs = 15_000;
/** How often the worker looks for jobs that the queue failed to deliver. */
const netMs = minuteMs;
/** The same for katas' tasks, and for those whose worker has died. */
const tasksMs = 15_000;
const sweepMs = 600_000;

const settings = environment.parse(process.env);
const { DATABASE_URL: databaseUrl, JUDGE_CHILDREN: children } = settings;
const workerId = randomUUID();
const logger = createLog('worker');
const tell = (line: string): void => logger.info(line);
const alert = (line: string): void => logger.error(line);
/** For problems from which the worker recovers by itself. */
const log = createQuietLog((line) => logger.warn(line));

const database = createPrisma(databaseUrl, 'worker');
const reader = unrestricted(database, 'worker');
const store = createJobStore(reader, workerId);
const katas = suiteFiles();
const choice = { dataDir: settings.DATA_DIR, addedLanguages: settings.ADDED_LANGUAGES || undefined };
const languages = watchLanguages({
  chosen: () => readAddedLanguages(choice),
  isBuilt: (language) => hasToolchain(language, katas),
  tell,
  warn: (line) => logger.warn(line),
});
const heartbeat = createHeartbeat(database, workerId, { languages, isAlone: settings.DATABASE_BUILT_IN === '1' });
/** Read at the start, before there is anything to judge. */
const seedKey = Promise.withResolvers<Uint8Array>();
const stopping = new AbortController();
/** Stopping kills sandboxes in the middle of a job, which is not a failure. */
const judgeLog = createQuietLog((line) => void (stopping.signal.aborted || alert(line)));
/** One more than jobs can fill, so that a kata's check or regrade keeps none from a sandbox process. */
const spares = extraSlots + 1;
const judge = createJudge({ katas, children, spares, log: judgeLog, seedKey: () => seedKey.promise });
const boss = new PgBoss({
  ...poolOptions(databaseUrl, 'worker'),
  max: queuePoolSize(children),
  migrate: false,
  schedule: false,
  useListenNotify: true,
  // pg-boss makes a round each minute. This lets `retryLapsed` ask for another at any time.
  monitorIntervalSeconds: 1,
  // No job of ours depends on another.
  flowIntervalSeconds: hourSeconds,
  // We keep our own list of workers, and pg-boss's would wake this process fifty times a second.
  registerInstance: false,
});
boss.on('error', (error) => log(`worker: queue: ${error.message}`));

const context = { database, reader, boss, now: () => new Date(), log };

let slots: JobSlots | undefined;
// At most half of the slots' cores, so that a job that arrives meanwhile finds one.
const room = (): number => Math.min(slots?.idleCount() ?? 0, Math.ceil(children / 2));
const inspections = startInspections({ database, judge, languages, room, log: judgeLog });
const tasks = startTasks({ database, judge, languages, log: judgeLog });

async function findLost(): Promise<void> {
  const count = await sendLost(context);
  if (count > 0) slots?.lookNow();
  if (count > 0) log(`worker: requeued ${count} lost ${count === 1 ? 'job' : 'jobs'}`);
}

/** The kind of job that a notification names. Others are about attempts, writings and cohorts. */
const jobKindIn = (news: string): Job['kind'] | undefined => jobKinds.find((kind) => news.includes(`"kind":"${kind}"`));

const timers: NodeJS.Timeout[] = [];

/** Runs `what` periodically, never overlapping. A failure is only logged, because the next run comes soon. */
function every(ms: number, what: () => Promise<unknown>): void {
  let busy = false;
  const once = async (): Promise<void> => {
    if (busy) return;
    busy = true;
    await what().catch((error: unknown) => log(`worker: ${error instanceof Error ? error.message : String(error)}`));
    busy = false;
  };
  timers.push(setInterval(once, ms));
}

async function start(): Promise<void> {
  const retrying = <T>(action: () => Promise<T>): Promise<T> =>
    pRetry(action, {
      ...backoff((error, pauseMs) => log(`worker: not started yet (${error.message}); retrying in ${pauseMs} ms`)),
      signal: stopping.signal,
    });
  await retrying(() => boss.start());
  await retrying(() => heartbeat.beat());
  seedKey.resolve(await retrying(() => readSeedKey(database)));
  // These need no sandbox, whose children may take minutes to warm up on a busy machine.
  every(beatMs, () => heartbeat.beat());
  every(deadlinesMs, () => sweepDeadlines(context, stopping.signal));
  every(lapsedMs, () => retryLapsed(reader, boss));
  await buryDeadLetters(boss, store, alert);
  await judge.warm();
  heartbeat.describe({ warm: true, walls: await judge.walls() });
  await retrying(() => heartbeat.beat());
  await retrying(() => store.handBackAbandoned());
  await retrying(findLost);
  const { lookNow } = (slots = startSlots(children, {
    reader,
    workerId,
    languages,
    boss,
    async judge(job) {
      await estimatePasting(database, job, log);
      await judgeJob(job, { judge, database, store, workerId, log, tell });
    },
    onIdle: inspections.resume,
    log,
  }));
  const hear = (news: string): void => {
    const kind = jobKindIn(news);
    if (news === inspectionWaits) inspections.lookNow();
    else if (news === kataTaskWaits) tasks.lookNow();
    else if (kind !== undefined) lookNow(kind);
  };
  const catchUp = (): void => [inspections.lookNow, tasks.lookNow, lookNow].forEach((look) => look());
  await retrying(() => boss.getDb().listen!(jobChannel, hear, catchUp));
  every(abandonedMs, () => store.handBackAbandoned());
  every(netMs, findLost);
  every(rejudgeMs, () => rejudgeDue(context));
  every(tasksMs, async () => tasks.lookNow());
  tasks.lookNow();
  every(netMs, () => sweepInspections(database));
  every(sweepMs, () => store.sweep());
  await store.sweep();
  tell(`worker ${workerId}: ready, ${children} sandbox ${children === 1 ? 'child' : 'children'} warm`);
  process.send?.('ready');
}

async function stop(why: string): Promise<void> {
  stopping.abort();
  tell(`worker ${workerId}: stopping (${why})`);
  // If the database is down, jobs cannot be handed back, and return to the queue when their heartbeats lapse.
  setTimeout(() => process.exit(1), graceMs + 2000).unref();
  timers.forEach(clearInterval);
  // An editor asks again by itself, so no inspection is worth waiting for.
  void inspections.stop();
  await Promise.all([tasks.stop(), slots?.stop(graceMs)]);
  await boss.stop({ graceful: true, timeout: 1000 });
  await judge.close();
  await store.handBack(workerId);
  await heartbeat.end();
  await database.$disconnect();
  tell(`worker ${workerId}: stopped`);
  process.exit(0);
}

const stopOn = (why: string) => () => {
  if (stopping.signal.aborted) return;
  stop(why).catch((error: unknown) => {
    log(`worker ${workerId}: failed to stop cleanly: ${String(error)}`);
    process.exit(1);
  });
};
process.on('SIGINT', stopOn('SIGINT'));
process.on('SIGTERM', stopOn('SIGTERM'));
process.once('disconnect', stopOn('its parent process exited'));

function die(what: string, error: unknown): never {
  const { message, stack } = describeError(error instanceof Error ? error : new Error(String(error)));
  logger.error({ stack }, `worker ${workerId}: ${what}: ${message}`);
  process.exit(1);
}
process.on('uncaughtException', (error) => {
  if (!stopping.signal.aborted) die('crashed', error);
  // pg-boss removes a connection's listeners before closing it, and a database that stops with us sends a final error
  // on it.
  log(`worker ${workerId}: while stopping: ${error.message}`);
});

start().catch((error: unknown) => {
  if (!stopping.signal.aborted) die('cannot start', error);
});
