import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createPrisma } from '../prisma/client.ts';
import type { PrismaClient } from '../prisma/generated/client.ts';
import { someAttempt } from '../prisma/testing/attempt.ts';
import { withTestDatabase } from '../prisma/testing/database.ts';
import { statementsOf } from '../prisma/testing/count-statements.ts';
import { eventually } from '../prisma/testing/eventually.ts';
import { internalErrorReport, internalErrorVerdict } from '../contract/internal-error.ts';
import { graceMs } from '../contract/attempt.ts';
import { judgingQueue } from '../contract/queue.ts';
import type { JudgingJob } from '../contract/queue.ts';
import { budgetMs, givesWayMs } from '../contract/turns.ts';
import { sendJob } from '../records/queue.ts';
import { startSlots, type SlotContext } from './job-slots.ts';
import { createRecords } from './records.ts';
import { takeTurn } from './take-turn.ts';
import type { Whose } from './take-turn.ts';

let database: PrismaClient;
let boss: PgBoss;

withTestDatabase({
  async begun(databaseUrl) {
    database = createPrisma(databaseUrl);
    boss = new PgBoss({ connectionString: databaseUrl, max: 2, migrate: false, schedule: false, supervise: false });
    await boss.start();
  },
  async ending() {
    await boss.stop({ graceful: false });
    await database.$disconnect();
  },
});

beforeEach(async () => {
  await boss.deleteAllJobs(judgingQueue);
});

interface Learner {
  name: string;
  accountId: string;
  attemptId: string;
}
/** Each job's owner, by job id. */
const owners = new Map<string, string>();

async function learner(name: string): Promise<Learner> {
  const data = { name, email: `${randomUUID()}@example.test`, passwordHash: '' };
  const { id: accountId } = await database.account.create({ data });
  return { name, accountId, attemptId: (await someAttempt(database, accountId)).id };
}

async function send({ name, accountId, attemptId }: Learner, kind: JudgingJob['kind'] = 'submission'): Promise<string> {
  const data = { accountId, kata: 'logical-clocks', language: 'typescript', source: new Uint8Array() };
  const { id } = await (kind === 'submission'
    ? database.submission.create({ data: { ...data, attemptId } })
    : database.run.create({ data }));
  await boss.send(judgingQueue, { kind, id }, { id });
  owners.set(id, name);
  return id;
}
/** Alternates runs and submissions. */
async function flood(who: Learner, jobs: number): Promise<void> {
  for (let job = 0; job < jobs; job += 1) await send(who, job % 2 === 0 ? 'run' : 'submission');
}

const workerId = randomUUID();
const take = (whose: Whose = 'anybody') => takeTurn(whose, { database, workerId });
/** Returns the owners of the next jobs. Each job finishes before the next starts, unless it is `kept`. */
async function next(count: number, { kept = false } = {}): Promise<(string | undefined)[]> {
  const names = [];
  for (let turn = 0; turn < count; turn += 1) {
    const job = await take();
    names.push(job === null ? undefined : owners.get(job.id));
    if (job !== null && !kept) await boss.complete(judgingQueue, job);
  }
  return names;
}
/** Charges a learner as if one of their jobs had taken this long. */
async function spend({ accountId }: Learner, cpuMs: number): Promise<void> {
  const run = await database.run.create({
    data: { accountId, kata: 'logical-clocks', language: 'typescript', source: new Uint8Array() },
  });
  const report = internalErrorReport({ id: run.id, kata: run.kata });
  await createRecords(database, randomUUID()).finish({ kind: 'run', id: run.id, report }, cpuMs);
}

describe('a learner who sends a lot', () => {
  it('has one job begin before anybody else’s, and no second one', async () => {
    const [x, y, z] = [await learner('x'), await learner('y'), await learner('z')];
    await flood(x, 12);
    expect(await next(1, { kept: true })).toEqual(['x']);
    await send(y);
    await send(z);
    expect(await next(3)).toEqual(['y', 'z', 'x']);
  });

  it('takes turns with the others', async () => {
    const [x, y] = [await learner('x'), await learner('y')];
    await flood(x, 4);
    await send(y);
    await send(y);
    expect(await next(6)).toEqual(['x', 'y', 'x', 'y', 'x', 'x']);
  });

  it('has all slots while nobody else waits', async () => {
    await flood(await learner('x'), 3);
    expect(await next(4, { kept: true })).toEqual(['x', 'x', 'x', undefined]);
  });

  it('gains nothing by workers that choose at the same moment', async () => {
    const [x, ...others] = [await learner('x'), await learner('a'), await learner('b'), await learner('c')];
    await flood(x, 12);
    for (const other of others) await send(other);
    const jobs = await Promise.all([1, 2, 3, 4].map(() => take()));
    expect(jobs.map((job) => owners.get(job!.id)).sort()).toEqual(['a', 'b', 'c', 'x']);
  });

  it('gains nothing by a job that is tried again', async () => {
    const [x, y] = [await learner('x'), await learner('y')];
    await flood(x, 3);
    const job = await take();
    await send(y);
    await boss.fail(judgingQueue, job!);
    expect(await next(2)).toEqual(['y', 'x']);
  });
});

it.each([
  [1, ['newcomer', 'x']],
  [31, ['x', 'newcomer']],
])('a learner whose last job began %i s ago gives way to newcomers only for 30 s', async (seconds, order) => {
  const [x, newcomer] = [await learner('x'), await learner('newcomer')];
  await database.judgingShare.create({
    data: { accountId: x.accountId, begunAt: new Date(Date.now() - seconds * 1000) },
  });
  await send(x);
  await send(newcomer);
  expect(await next(2)).toEqual(order);
});

it('everybody’s own jobs are judged in the order in which they came', async () => {
  const x = await learner('x');
  const sent = [await send(x), await send(x, 'run'), await send(x)];
  expect([await take(), await take(), await take()].map((job) => job?.id)).toEqual(sent);
});

it('a job whose submission is gone is taken like any other, and so leaves the queue', async () => {
  const id = randomUUID();
  await boss.send(judgingQueue, { kind: 'run', id }, { id });
  expect(await take()).toMatchObject({ id, input: null });
});

describe('a submission in a timed attempt', () => {
  /** `leftMs` is the time until the deadline. */
  async function timed(name: string, mode: 'timed' | 'from_memory' = 'timed', leftMs = 600_000): Promise<Learner> {
    const one = await learner(name);
    const data = { mode, limitSeconds: 1200, deadlineAt: new Date(Date.now() + leftMs) };
    await database.attempt.update({ where: { id: one.attemptId }, data });
    return one;
  }
  const wait = (id: string, ms: number) =>
    database.$executeRaw`update pgboss.job set created_on = now() - ${ms}::int * interval '1 ms' where id = ${id}::uuid`;

  it('goes before practice, overtime and runs, even from a learner who was just served', async () => {
    const [exam, memory] = [await timed('exam'), await timed('memory', 'from_memory')];
    await send(exam);
    await next(1);
    await send(await learner('practice'));
    await send(await timed('run'), 'run');
    await send(await timed('overtime', 'timed', -graceMs - 1000));
    await send(exam);
    await send(memory);
    expect(await next(5)).toEqual(['memory', 'exam', 'practice', 'run', 'overtime']);
  });

  it.each([0, givesWayMs.run + 1])('goes before its owner’s run that has waited %i ms', async (ms) => {
    const exam = await timed('exam');
    const [run, submission] = [await send(exam, 'run'), await send(exam)];
    await wait(run, ms);
    expect([(await take())?.id, (await take())?.id]).toEqual([submission, run]);
  });

  it('gives its owner no second slot before others have one, and nothing beyond the budget', async () => {
    const [exam, greedy] = [await timed('exam'), await timed('greedy')];
    await spend(greedy, budgetMs + 1);
    await send(greedy);
    await send(exam);
    await send(exam);
    await send(await learner('practice'), 'run');
    expect(await next(4, { kept: true })).toEqual(['exam', 'practice', 'exam', 'greedy']);
  });

  it.each(['run', 'submission'] as const)(
    'passes another’s %s only until that has waited long enough',
    async (kind) => {
      await wait(await send(await learner('short'), kind), givesWayMs[kind] / 2);
      await wait(await send(await learner('long'), kind), givesWayMs[kind] + 1);
      await send(await timed('exam'));
      expect(await next(3)).toEqual(['long', 'exam', 'short']);
    },
  );
});

it('our statements leave a job just as pg-boss’s own do, whether sent, taken or completed', async () => {
  const x = await learner('x');
  const theirs = await send(x, 'run');
  const data = { accountId: x.accountId, kata: 'logical-clocks', language: 'typescript', source: new Uint8Array() };
  const { id: ours } = await database.run.create({ data });
  await sendJob(database, { kind: 'run', id: ours });
  const rowOf = async (id: string): Promise<string> => {
    const [row] = await database.$queryRaw<{ text: string }[]>`
      select (to_jsonb(job) || jsonb_build_object('keep_until', keep_until - start_after))::text as text
      from pgboss.job where id = ${id}::uuid`;
    return row!.text.replaceAll(id, 'its id').replaceAll(/"\d{4}-\d\d-\d\dT[^"]+"/g, 'a time');
  };
  expect(await rowOf(ours)).toBe(await rowOf(theirs));
  const [fetched] = await boss.fetch(judgingQueue);
  await take();
  expect(await rowOf(ours)).toBe(await rowOf(theirs));
  await boss.complete(judgingQueue, fetched!);
  const report = internalErrorReport({ id: ours, kata: data.kata });
  await createRecords(database, workerId).finish({ kind: 'run', id: ours, report });
  expect(await rowOf(ours)).toBe(await rowOf(theirs));
});

it('each try of a job is counted, until it becomes a dead letter', async () => {
  await send(await learner('x'));
  const tries: number[] = [];
  for (let job = await take(); job !== null; job = await take()) {
    tries.push(job.retryCount);
    await boss.fail(judgingQueue, job);
  }
  expect(tries).toEqual([0, 1, 2, 3]);
});

describe('a learner who has used up a minute’s budget', () => {
  it('goes behind everybody else, second jobs included', async () => {
    const [x, y] = [await learner('x'), await learner('y')];
    await spend(x, budgetMs / 2);
    await spend(x, budgetMs / 2 + 1);
    await send(x);
    await flood(y, 3);
    expect(await next(5)).toEqual(['y', 'y', 'y', 'x', undefined]);
  });

  it('has a new one a minute later', async () => {
    const [x, y] = [await learner('x'), await learner('y')];
    await spend(x, budgetMs * 9);
    await database.$executeRaw`update "JudgingShare" set "minuteFrom" = "minuteFrom" - interval '1 minute'`;
    await send(x);
    await flood(y, 2);
    expect(await next(3)).toEqual(['y', 'x', 'y']);
    await spend(x, 1);
    expect(await database.judgingShare.findUnique({ where: { accountId: x.accountId } })).toMatchObject({ usedMs: 1 });
  });

  it('is not charged for our own failures', async () => {
    const x = await learner('x');
    await spend(x, 0);
    expect(await database.judgingShare.count({ where: { accountId: x.accountId } })).toBe(0);
  });
});

describe('the slots of a worker', () => {
  /** Judges nothing until it is told to. */
  function held() {
    const begun: string[] = [];
    const ends: (() => void)[] = [];
    const judge: SlotContext['judge'] = ({ id }) => {
      begun.push(owners.get(id)!);
      return new Promise((resolve) => ends.push(resolve));
    };
    return { begun, judge, endFirst: () => ends.shift()!() };
  }
  const slotsOf = (count: number, judge: SlotContext['judge']) =>
    startSlots(count, { database, workerId, boss, judge, log: () => undefined });

  it('let newcomers in beside one learner’s endless loops, after at most one loop per slot', async () => {
    const [x, y, z] = [await learner('x'), await learner('y'), await learner('z')];
    await flood(x, 12);
    const { begun, judge, endFirst } = held();
    const slots = slotsOf(2, judge);
    await eventually(() => expect(begun).toEqual(['x', 'x']));
    await send(y);
    await eventually(() => expect(begun).toEqual(['x', 'x', 'y']));
    await send(z);
    endFirst();
    await eventually(() => expect(begun).toEqual(['x', 'x', 'y', 'z']));
    await slots.stop(0);
  });

  it('have room for an inspection only once no job is waiting', async () => {
    await flood(await learner('x'), 2);
    const { begun, judge, endFirst } = held();
    const begunWhenIdle: number[] = [];
    const onIdle = () => begunWhenIdle.push(begun.length);
    const slots = startSlots(1, { database, workerId, boss, judge, onIdle, log: () => undefined });
    for (const count of [1, 2]) {
      await eventually(() => expect(begun).toHaveLength(count));
      expect([slots.idleCount(), begunWhenIdle]).toEqual([0, []]);
      endFirst();
    }
    await eventually(() => expect([slots.idleCount(), begunWhenIdle[0]]).toEqual([1, 2]));
    await slots.stop(0);
  });

  it('let a newcomer in beside slow jobs, even if each has a different owner', async () => {
    const [x, y] = [await learner('x'), await learner('y')];
    await flood(x, 2);
    const { begun, judge } = held();
    const slots = slotsOf(1, judge);
    await eventually(() => expect(begun).toEqual(['x']));
    await send(y);
    await eventually(() => expect(begun).toEqual(['x', 'y']));
    await slots.stop(0);
  });

  it('spend one statement each on a job’s start, its progress and its end, however many are free', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const id = await send(await learner('x'));
    const records = createRecords(database, workerId);
    const finished = Promise.withResolvers<void>();
    const statements = await statementsOf(async () => {
      const slots = slotsOf(4, async (job) => {
        await records.progress(job, 1, 2);
        await records.finish({ kind: 'submission', id, verdict: internalErrorVerdict(job) }, 5);
        finished.resolve();
      });
      await finished.promise;
      await new Promise(setImmediate);
      await slots.stop(60_000);
    });
    expect(statements).toHaveLength(3);
    expect(await boss.getJobById(judgingQueue, id)).toMatchObject({ state: 'completed' });
  });

  it('hand back unfinished jobs when the worker stops', async () => {
    const x = await learner('x');
    const id = await send(x);
    const { begun, judge } = held();
    const slots = slotsOf(1, judge);
    await eventually(() => expect(begun).toEqual(['x']));
    await slots.stop(0);
    expect((await take())?.id).toBe(id);
  });

  it('retry a failed job, and carry on', async () => {
    const [x, y] = [await learner('x'), await learner('y')];
    await send(x);
    await send(y);
    const begun: string[] = [];
    const judge: SlotContext['judge'] = async ({ id }) => {
      begun.push(owners.get(id)!);
      if (begun.length === 1) throw new Error('no memory');
    };
    const slots = slotsOf(1, judge);
    await eventually(() => expect(begun).toEqual(['x', 'y', 'x']));
    await slots.stop(60_000);
    expect(await take()).toBeNull();
  });
});

it('a job loses no retry, however often a worker stops while judging it', async () => {
  const id = await send(await learner('x'));
  const lines: string[] = [];
  for (let stops = 0; stops < 5; stops += 1) {
    const [begun, cut] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const judge = () => (begun.resolve(), cut.promise);
    const slots = startSlots(1, { database, workerId, boss, judge, log: (line) => lines.push(line) });
    await begun.promise;
    await slots.stop(0);
    cut.reject(new Error('The judge is closed.'));
  }
  expect(await take()).toMatchObject({ id, retryCount: 0 });
  expect(lines).toEqual([]);
});
