import { expect, it } from 'vitest';
import { budgetMs } from '#contract/job/budget.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { hourMs, minuteMs } from '#contract/time-units.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { sendLost } from '#domain/work/judging/lost-jobs.ts';
import { type TakenJob, takeTurn, type Whose } from '#domain/work/judging/take-turn.ts';
import { lineSql } from '#domain/work/queue/line.ts';
import { groupRank, tiers } from '#domain/work/queue/shares.ts';
import { lackedWith } from '#domain/work/queue/turns.ts';
import { randomOf } from '#grader/sim/random.ts';
import { type Burst, sendBurst, withQueue } from '#ops/benchmarks/turns/queue.ts';
import { createPrisma } from '#prisma/client.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { backdateJob, backdateStart, markCompleted } from '#prisma/queue/testing/jobs.ts';
import { completingJob } from '#prisma/queue/writes.ts';
import { scratchDatabase } from '#prisma/testing/scratch.ts';
import {
  boss,
  cohort,
  database,
  examinee,
  flood,
  learner,
  member,
  send,
  take,
  withTestQueue,
  workerId,
} from '../testing/queue.ts';

withTestQueue();

const slots: Whose[] = ['anybody', 'examinees', 'runners', 'newcomers', 'outsiders'];

/** The job that a sort of the whole queue gives such a slot. */
async function firstInLine(whose: Whose): Promise<string | undefined> {
  const mayJump = `turn = 1 and not "overBudget"
    and ("isExam" or not exists (select from line where tier = ${tiers.exam} and not "inHand"))`;
  const suits = {
    anybody: 'true',
    examinees: `tier = ${tiers.exam}`,
    runners: `${mayJump} and "isRun"`,
    newcomers: `${mayJump} and account not in (select account from line where "inHand")`,
    outsiders: `${mayJump} and "group" not in (select "group" from line where "inHand")`,
  };
  const [first] = await database.$queryRawUnsafe<{ id: string }[]>(`
    with line as (${lineSql(lackedWith([]))})
    select id from line where not "inHand" and lacks is null and ${suits[whose]}
    order by ${whose === 'anybody' ? 'ahead' : `tier, ${groupRank('line')}, place`} limit 1`);
  return first?.id;
}

it('workers take a long queue in the order that its learners are shown @slow', async () => {
  const random = randomOf(1);
  const cohorts = await Promise.all([1, 2, 3].map(cohort));
  const someone = (index: number) =>
    index % 2 === 0 ? learner('alone') : (index % 4 === 1 ? member : examinee)('joined', cohorts[index % 3]!);
  const learners = await Promise.all(Array.from({ length: 60 }, (_, index) => someone(index)));
  const sendAny = () => send(random.pick(learners), random.pick(['run', 'submission', 'submission'] as const));
  await sendBurst({ database, boss }, { learners: 20, language: 'go' });
  for (let age = 120; age > 0; age -= 1) await backdateJob(database, await sendAny(), (age * minuteMs) / 10);
  const spent = { begunAt: new Date(0), usedMs: budgetMs + 1, minuteFrom: new Date('2100-01-01') };
  await database.jobShare.createMany({ data: learners.slice(0, 20).map(({ accountId }) => ({ accountId, ...spent })) });

  const inHand: TakenJob[] = [];
  for (let step = 0; (await firstInLine('anybody')) !== undefined; step += 1) {
    const whose = random.pick([...slots, 'anybody', 'anybody'] as const);
    const expected = await firstInLine(whose);
    const job = await take(whose);
    expect(job?.id).toBe(expected);
    if (job !== null) inHand.push(job);
    // Otherwise the clocks would move between the two reads.
    if (job !== null) await backdateStart(database, job.id, -hourMs);
    if (inHand.length > 3) await boss[step % 9 === 0 ? 'fail' : 'complete'](jobQueue, inHand.shift()!);
    if (step < 20) await sendAny();
  }
});

it('workers that meet a burst at the same moment each serve another learner', async () => {
  await sendBurst({ database, boss }, { learners: 20, jobsEach: 3 });
  const jobs = await Promise.all([1, 2, 3, 4].map(() => take()));
  expect(new Set(jobs.map((job) => job!.account)).size).toBe(4);
});

it('a worker looks past any number of submissions that a stalled process holds', async () => {
  await sendBurst({ database, boss }, { learners: 40 });
  const id = await send(await learner('Ada'));
  await database.$transaction(async (stalled) => {
    await stalled.$executeRaw`select from "Submission" where id <> ${id}::uuid for no key update`;
    expect(await take()).toMatchObject({ id });
  });
});

it('a learner’s jobs are still taken if the one ahead of them has vanished', async () => {
  const ada = await learner('Ada');
  const first = await send(ada);
  const second = await send(ada);
  await flood(ada, 16);
  expect(await take('runners')).toBeNull();
  await markCompleted(database, first);
  await sendLost({ reader: unrestricted(database, 'worker'), boss, now: () => new Date(0) });
  expect(await take()).toMatchObject({ id: second, more: true });
});

/** The client must have one connection, because each reports its own counts. */
async function rowsRead(client: PrismaClient): Promise<number> {
  await client.$executeRaw`select pg_stat_force_next_flush()`;
  const [{ rows }] = await client.$queryRaw<[{ rows: number }]>`
    select sum(seq_tup_read + idx_tup_fetch)::int as rows from pg_stat_user_tables`;
  return rows;
}

it('ten times the queue costs each slot at most twice the rows, even with plans made for empty tables', async () => {
  const databaseUrl = await scratchDatabase('migrated');
  const client = createPrisma(databaseUrl, 'worker', 1);
  async function rowsToTake(whose: Whose): Promise<number> {
    const before = await rowsRead(client);
    const job = await takeTurn(whose, { reader: unrestricted(client, 'worker'), workerId });
    if (job !== null) await client.$executeRaw(completingJob(job.id));
    return (await rowsRead(client)) - before;
  }
  const { id: cohortId } = await client.cohort.create({ data: { name: 'Autumn', joinCode: 'autumn' } });
  async function rowsAfter(size: number): Promise<number[]> {
    const bursts: Burst[] = [
      { learners: size, language: 'go' },
      { learners: 1, jobsEach: size },
      { learners: size, cohortId },
    ];
    await withQueue({ database: client, databaseUrl }, async (queue) => {
      for (const burst of bursts) await sendBurst(queue, burst);
    });
    // The first take sorts the new jobs.
    expect(await rowsToTake('anybody')).toBeLessThan(100 * size);
    const rows = [];
    for (const whose of slots) rows.push(await rowsToTake(whose));
    return rows;
  }
  try {
    for (const whose of slots) await rowsToTake(whose);
    const short = await rowsAfter(30);
    const long = await rowsAfter(270);
    for (const [index, whose] of slots.entries()) expect(long[index], whose).toBeLessThan(2 * short[index]!);
  } finally {
    await client.$disconnect();
  }
});
