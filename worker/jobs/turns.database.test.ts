import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { budgetMs } from '#contract/job/budget.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { dueAfterMs } from '#domain/work/queue/turns.ts';
import { backdateJob } from '#prisma/queue/testing/jobs.ts';
import {
  boss,
  cohort,
  database,
  examinee,
  flood,
  learner,
  next,
  owners,
  send,
  spend,
  take,
  timed,
  withTestQueue,
} from '../testing/queue.ts';

withTestQueue();

describe('a learner who sends a lot', () => {
  it('a busy learner starts only one job before everybody else has one', async () => {
    const x = await learner('x');
    const y = await learner('y');
    const z = await learner('z');
    await flood(x, 12);
    expect(await next(1, { kept: true })).toEqual(['x']);
    await send(y);
    await send(z);
    expect(await next(3)).toEqual(['y', 'z', 'x']);
  });

  it('a busy learner takes turns with the others', async () => {
    const x = await learner('x');
    const y = await learner('y');
    await flood(x, 4);
    await send(y);
    await send(y);
    expect(await next(6)).toEqual(['x', 'y', 'x', 'y', 'x', 'x']);
  });

  it('a busy learner gets all slots while nobody else waits', async () => {
    await flood(await learner('x'), 3);
    expect(await next(4, { kept: true })).toEqual(['x', 'x', 'x', undefined]);
  });

  it('a busy learner gains nothing if workers choose at the same moment', async () => {
    const x = await learner('x');
    const others = [await learner('a'), await learner('b'), await learner('c')];
    await flood(x, 12);
    for (const other of others) await send(other);
    const jobs = await Promise.all([1, 2, 3, 4].map(() => take()));
    expect(jobs.map((job) => owners.get(job!.id)).sort()).toEqual(['a', 'b', 'c', 'x']);
  });

  it('a busy learner gains nothing from a retried job', async () => {
    const x = await learner('x');
    const y = await learner('y');
    await flood(x, 3);
    const job = await take();
    await send(y);
    await boss.fail(jobQueue, job!);
    expect(await next(2)).toEqual(['y', 'x']);
  });
});

it.each([
  [1, ['newcomer', 'x']],
  [31, ['x', 'newcomer']],
])('a learner whose last submission began %i s ago gives way to newcomers only for 30 s', async (seconds, order) => {
  const x = await learner('x');
  const newcomer = await learner('newcomer');
  await database.jobShare.create({
    data: { accountId: x.accountId, begunAt: new Date(), submissionBegunAt: new Date(Date.now() - seconds * 1000) },
  });
  await send(x);
  await send(newcomer);
  expect(await next(2)).toEqual(order);
});

it('each learner’s submissions are judged in order of arrival', async () => {
  const x = await learner('x');
  const sent = [await send(x), await send(x), await send(x)];
  expect([await take(), await take(), await take()].map((job) => job?.id)).toEqual(sent);
});

it('a learner’s many runs take turns with another’s', async () => {
  const x = await learner('x');
  for (const who of [x, x, x, await learner('y')]) await send(who, 'run');
  expect(await next(4)).toEqual(['x', 'y', 'x', 'x']);
});

it('a worker takes a job from the queue even if its run is gone', async () => {
  const id = randomUUID();
  await boss.send(jobQueue, { kind: 'run', id }, { id });
  expect(await take()).toMatchObject({ id, input: null });
});

describe('urgent jobs', () => {
  it('an exam’s jobs go first, then runs, then timed submissions, and then the rest', async () => {
    const hall = await cohort();
    await send(await learner('practice'));
    await send(await timed('overtime', {}, -graceMs - 1000));
    await send(await timed('memory', { mode: 'from_memory' }));
    await send(await examinee('trial', hall, { sitting: null, sessionId: null }));
    await send(await learner('run'), 'run');
    await send(await examinee('exam', hall));
    await send(await examinee('exam’s run', hall), 'run');
    expect(await next(7)).toEqual(['exam’s run', 'exam', 'run', 'memory', 'trial', 'practice', 'overtime']);
  });

  it('an ended exam’s submission goes first on every try, but its learner’s later runs do not', async () => {
    const exam = await examinee('exam', await cohort(), { endedAt: new Date(Date.now() - 1000), end: 'expired' });
    await send(await learner('run'), 'run');
    await send({ ...exam, name: 'later run' }, 'run');
    await send(exam);
    await boss.fail(jobQueue, (await take())!);
    expect(await next(3)).toEqual(['exam', 'run', 'later run']);
  });

  it('old practice that is judged again does not overtake a timed submission', async () => {
    const id = await send(await learner('practice'));
    await database.submission.update({ where: { id }, data: { createdAt: new Date(0) } });
    await send(await timed('timed'));
    expect(await next(2)).toEqual(['timed', 'practice']);
  });

  it('a run does not wait for its learner’s own verdict, and costs that no place', async () => {
    const x = await learner('x');
    await send(x);
    await send(await learner('y'));
    await send({ ...x, name: 'run' }, 'run');
    expect(await next(3, { kept: true })).toEqual(['run', 'x', 'y']);
  });

  it('a run overtakes practice only until that has waited long enough', async () => {
    await send(await learner('run'), 'run');
    await backdateJob(database, await send(await learner('short')), dueAfterMs.submission / 2);
    await backdateJob(database, await send(await learner('long')), dueAfterMs.submission + 60_000);
    expect(await next(3)).toEqual(['long', 'run', 'short']);
  });
});

it('a failing job is tried four times, and each retry is counted', async () => {
  await send(await learner('x'));
  const tries: number[] = [];
  for (let job = await take(); job !== null; job = await take()) {
    tries.push(job.retryCount);
    await boss.fail(jobQueue, job);
  }
  expect(tries).toEqual([0, 1, 2, 3]);
});

describe('a learner’s CPU budget', () => {
  it('a learner over budget waits behind everybody else, even their second jobs', async () => {
    const x = await learner('x');
    const y = await learner('y');
    await spend(x, budgetMs / 2);
    await spend(x, budgetMs / 2 + 1);
    await send(x);
    await flood(y, 3);
    expect(await next(5)).toEqual(['y', 'y', 'y', 'x', undefined]);
  });

  it('a learner gets a new budget a minute later', async () => {
    const x = await learner('x');
    const y = await learner('y');
    await spend(x, budgetMs * 9);
    await database.$executeRaw`update "JudgingShare" set "minuteFrom" = "minuteFrom" - interval '1 minute'`;
    await send(x);
    await flood(y, 2);
    expect(await next(3)).toEqual(['x', 'y', 'y']);
    await spend(x, 1);
    expect(await database.jobShare.findUnique({ where: { accountId: x.accountId } })).toMatchObject({ usedMs: 1 });
  });

  it('a job that used no CPU time is not charged to the learner’s budget', async () => {
    const x = await learner('x');
    await spend(x, 0);
    expect(await database.jobShare.count({ where: { accountId: x.accountId } })).toBe(0);
  });
});

it('a worker takes the next job while a stalled process holds a submission', async () => {
  const held = await send(await learner('Ada'));
  const next = await send(await learner('Ben'));
  await database.$transaction(async (stalled) => {
    await stalled.$executeRaw`select from "Submission" where id = ${held}::uuid for no key update`;
    expect(await take()).toMatchObject({ id: next });
  });
  expect(await take()).toMatchObject({ id: held });
});
