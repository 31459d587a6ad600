// @slow
/** How exams and cohorts share the judge. turns.database.test.ts has the order within one. */
import { describe, expect, it } from 'vitest';
import { budgetMs } from '#contract/job/budget.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { hourMs } from '#contract/time-units.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { lineSql } from '#domain/work/queue/line.ts';
import { lackedWith } from '#domain/work/queue/turns.ts';
import { backdateJob, backdateStart, sortAsEarlierRelease } from '#prisma/queue/testing/jobs.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import {
  boss,
  cohort,
  database,
  examinee,
  flood,
  type Learner,
  learner,
  member,
  next,
  owners,
  send,
  spend,
  take,
  withTestQueue,
  workerId,
} from '../testing/queue.ts';

withTestQueue();

/** Sends one submission each from `count` new learners. */
async function crowd(count: number, someone: () => Promise<Learner>): Promise<string[]> {
  const ids = [];
  while (ids.length < count) ids.push(await send(await someone()));
  return ids;
}

async function oldHomework(count: number): Promise<void> {
  for (const id of await crowd(count, () => learner('homework'))) await backdateJob(database, id, hourMs);
}

const times = (count: number, name: string): string[] => Array<string>(count).fill(name);

/** As `next`, but each job uses the CPU time that `costsMs` gives for its owner. */
async function judged(count: number, costsMs: Record<string, number>): Promise<string[]> {
  const names = [];
  while (names.length < count) {
    const { id, input } = (await take())!;
    const name = owners.get(id)!;
    const verdict = internalErrorVerdict(input!);
    await createJobStore(unrestricted(database, 'worker'), workerId).finish(
      { kind: 'submission', id, verdict },
      costsMs[name],
    );
    names.push(name);
  }
  return names;
}

describe('an exam beside other work', () => {
  it.each([2, 20])('an exam goes before %i submissions that have waited for an hour', async (count) => {
    await oldHomework(count);
    expect(await next(1)).toEqual(['homework']);
    await send(await examinee('exam', await cohort()));
    expect(await next(2)).toEqual(['exam', 'homework']);
  });

  it('a whole hall waits for one other job, and later arrivals for one more', async () => {
    const hall = await cohort();
    await oldHomework(3);
    await crowd(20, () => examinee('early', hall));
    expect(await next(10)).toEqual([...times(9, 'early'), 'homework']);
    await crowd(2, () => examinee('late', hall));
    expect(await next(15)).toEqual([...times(11, 'early'), 'homework', 'late', 'late', 'homework']);
  });

  it('other work gets every tenth turn from an exam that keeps the judge busy', async () => {
    const hall = await cohort();
    await oldHomework(3);
    const ada = await examinee('exam', hall);
    const order = [];
    while (order.length < 20) {
      await send(ada);
      order.push(...(await next(1)));
    }
    expect(order).toEqual([1, 2].flatMap(() => [...times(9, 'exam'), 'homework']));
  });

  it('workers that choose at the same moment let only one job pass an exam', async () => {
    const hall = await cohort();
    await oldHomework(4);
    await crowd(13, () => examinee('exam', hall));
    await next(9);
    const jobs = await Promise.all([1, 2, 3, 4].map(() => take()));
    expect(jobs.map((job) => owners.get(job!.id)).sort()).toEqual([...times(3, 'exam'), 'homework']);
  });

  it('homework goes on while a stalled process holds an exam’s submission', async () => {
    await oldHomework(1);
    const held = await send(await examinee('exam', await cohort()));
    await database.$transaction(async (stalled) => {
      await stalled.$executeRaw`select from "Submission" where id = ${held}::uuid for no key update`;
      expect(await next(2)).toEqual(['homework', undefined]);
    });
  });

  it('no job passes an exam while other work holds a slot', async () => {
    const hall = await cohort();
    await oldHomework(2);
    await take();
    await crowd(10, () => examinee('exam', hall));
    expect(await next(11)).toEqual([...times(10, 'exam'), 'homework']);
  });

  it('the extra slots take no other work while an exam’s job waits', async () => {
    await flood(await examinee('exam', await cohort()), 2);
    await take();
    await send(await learner('homework'), 'run');
    expect([await take('runners'), await take('newcomers')]).toEqual([null, null]);
    expect(await take('examinees')).toMatchObject({ isExam: true });
    expect(await take('examinees')).toBeNull();
    expect(await take('runners')).toMatchObject({ isExam: false });
  });

  it('an examinee’s further submissions go before homework, even their own', async () => {
    const ada = await examinee('exam', await cohort());
    const { id: attemptId } = await someAttempt(database, ada.accountId, { kata: 'raft-election' });
    await flood({ ...ada, name: 'homework', attemptId }, 17);
    await take();
    await flood(ada, 2);
    expect(await next(3, { kept: true })).toEqual(['exam', 'exam', 'homework']);
  });

  it('an examinee over budget goes last in their exam, and holds one slot while others wait', async () => {
    const hall = await cohort();
    const greedy = await examinee('greedy', hall);
    await spend(greedy, budgetMs + 1);
    await oldHomework(1);
    await flood(greedy, 2);
    await send(await examinee('exam', hall));
    expect(await next(4, { kept: true })).toEqual(['exam', 'greedy', 'homework', 'greedy']);
  });

  it.each([2, 20])('an examinee over budget does not cost %i other jobs their turns', async (count) => {
    const hall = await cohort();
    await oldHomework(count);
    const greedy = await examinee('greedy', hall);
    await spend(greedy, budgetMs + 1);
    await send(greedy);
    const ada = await examinee('exam', hall);
    const order = [];
    while (order.length < 21) {
      await send(ada);
      order.push(...(await next(1)));
    }
    expect(order.slice(0, 20)).toEqual([...times(9, 'exam'), 'homework', ...times(9, 'exam'), 'greedy']);
    expect(order[20]).toBe('homework');
  });

  it('a job that waits for its own examinee’s earlier one does not cost other work its turn', async () => {
    const hall = await cohort();
    await oldHomework(2);
    const greedy = await examinee('greedy', hall);
    await spend(greedy, budgetMs + 1);
    await flood(greedy, 2);
    await take();
    expect(await next(1)).toEqual(['homework']);
    await crowd(10, () => examinee('exam', hall));
    expect(await next(10)).toEqual([...times(9, 'exam'), 'homework']);
  });

  it('an exam goes first among jobs that an earlier release has sorted, and none is left behind', async () => {
    const [parked, ...inLane] = await crowd(18, () => learner('homework'));
    inLane.push(await send(await examinee('exam', await cohort())));
    await sortAsEarlierRelease(database, { inLane, parked: [parked!] });
    expect(await next(20)).toEqual(['exam', ...times(18, 'homework'), undefined]);
  });
});

const kinds = [
  { kind: 'exams', join: examinee },
  { kind: 'cohorts', join: member },
];

describe.each(kinds)('two $kind', ({ kind, join }) => {
  async function crowds(counts: Record<string, number>): Promise<void> {
    for (const [name, count] of Object.entries(counts)) {
      const id = await cohort();
      await crowd(count, () => join(name, id));
    }
  }

  it(`two ${kind} take turns, although one is larger and came first`, async () => {
    await crowds({ large: 18, small: 2 });
    expect(await next(5)).toEqual(['large', 'small', 'large', 'small', 'large']);
  });

  it(`two ${kind} get equal time, although one’s kata is slower`, async () => {
    await crowds({ slow: 3, quick: 7 });
    const round = ['slow', 'quick', 'quick', 'quick'];
    expect(await judged(8, { slow: 150_000, quick: 60_000 })).toEqual([...round, 'slow', 'quick', 'quick', 'slow']);
  });
});

it('a slow job counts against its cohort while it is still being judged', async () => {
  const slow = await cohort();
  const quick = await cohort();
  await crowd(2, () => member('slow', slow));
  await crowd(3, () => member('quick', quick));
  await backdateStart(database, (await take())!.id, 60_000);
  expect(await next(4)).toEqual(['quick', 'quick', 'quick', 'slow']);
});

it('an idle cohort saves up no time', async () => {
  const busy = await cohort();
  const idle = await cohort();
  const costsMs = { busy: 60_000, idle: 90_000 };
  await crowd(6, () => member('busy', busy));
  await judged(4, costsMs);
  await crowd(3, () => member('idle', idle));
  expect(await judged(4, costsMs)).toEqual(['idle', 'busy', 'idle', 'busy']);
});

it('learners without a cohort have one share between them', async () => {
  const autumn = await cohort();
  await crowd(4, () => learner('alone'));
  await crowd(2, () => member('member', autumn));
  expect(await next(4)).toEqual(['member', 'alone', 'member', 'alone']);
});

it('a learner’s job uses the share of the cohort that sets its kata', async () => {
  const setting = await cohort();
  const other = await cohort();
  await database.assignment.create({ data: { cohortId: setting, kata: 'logical-clocks', title: 'Clocks' } });
  await crowd(2, () => member('setting', setting));
  const both = await member('both', setting);
  await database.membership.create({ data: { cohortId: other, accountId: both.accountId, role: 'learner' } });
  await send(both);
  await send(await member('other', other));
  expect(await next(4)).toEqual(['setting', 'other', 'setting', 'both']);
});

it('a learner’s place in the queue allows for what each cohort’s jobs cost', async () => {
  const slow = await cohort();
  const quick = await cohort();
  const costsMs = { slow: 150_000, quick: 60_000 };
  await crowd(3, () => member('slow', slow));
  await crowd(6, () => member('quick', quick));
  await judged(2, costsMs);
  const line = await database.$queryRawUnsafe<{ id: string }[]>(
    `select id from (${lineSql(lackedWith([]))}) as line order by ahead`,
  );
  expect(line.map(({ id }) => owners.get(id))).toEqual(await judged(7, costsMs));
});

it('a retried exam job keeps its place before homework', async () => {
  await oldHomework(17);
  await send(await examinee('exam', await cohort()));
  await boss.fail(jobQueue, (await take())!);
  expect(await next(2)).toEqual(['exam', 'homework']);
});
