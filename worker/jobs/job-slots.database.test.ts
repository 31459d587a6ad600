// @slow
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { budgetMs } from '#contract/job/budget.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { statementsOf } from '#prisma/testing/count-statements.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import {
  boss,
  cohort,
  database,
  examinee,
  flood,
  learner,
  member,
  owners,
  send,
  spend,
  take,
  withTestQueue,
  workerId,
} from '../testing/queue.ts';
import { startSlots, type SlotContext } from './job-slots.ts';

withTestQueue();

describe('a worker’s slots', () => {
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
    startSlots(count, { reader: unrestricted(database, 'worker'), workerId, boss, judge, log: () => undefined });

  it('a newcomer waits for at most one of another learner’s endless loops per slot', async () => {
    const x = await learner('x');
    const y = await learner('y');
    const z = await learner('z');
    await flood(x, 12);
    const { begun, judge, endFirst } = held();
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const slots = slotsOf(2, judge);
    await eventually(() => expect(begun).toEqual(['x', 'x']));
    await send(y);
    // No notification comes, so the worker must find the job when it next polls.
    vi.advanceTimersByTime(2000);
    await eventually(() => expect(begun).toEqual(['x', 'x', 'y']));
    await send(z);
    endFirst();
    await eventually(() => expect(begun).toEqual(['x', 'x', 'y', 'z']));
    await slots.stop(0);
  });

  it('a worker has room for an inspection only once no job is waiting', async () => {
    await flood(await learner('x'), 2);
    const { begun, judge, endFirst } = held();
    const begunWhenIdle: number[] = [];
    const onIdle = () => begunWhenIdle.push(begun.length);
    const slots = startSlots(1, {
      reader: unrestricted(database, 'worker'),
      workerId,
      boss,
      judge,
      onIdle,
      log: () => undefined,
    });
    for (const count of [1, 2]) {
      await eventually(() => expect(begun).toHaveLength(count));
      expect([slots.idleCount(), begunWhenIdle]).toEqual([0, []]);
      endFirst();
    }
    await eventually(() => expect([slots.idleCount(), begunWhenIdle[0]]).toEqual([1, 2]));
    await slots.stop(0);
  });

  it('a newcomer gets an extra slot while another learner’s slow job fills the only one', async () => {
    const x = await learner('x');
    const y = await learner('y');
    await flood(x, 2);
    const { begun, judge } = held();
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const slots = slotsOf(1, judge);
    await eventually(() => expect(begun).toEqual(['x']));
    await send(y);
    vi.advanceTimersByTime(1001);
    await eventually(() => expect(begun).toEqual(['x', 'y']));
    await slots.stop(0);
  });

  it('a run starts while verdicts fill every other slot, and no verdict takes the runs’ slot', async () => {
    const x = await learner('x');
    await flood(x, 3);
    const { begun, judge } = held();
    const slots = slotsOf(2, async (job) => {
      if (job.kind === 'submission') return judge(job);
      begun.push('run');
      await boss.complete(jobQueue, job.id);
    });
    await eventually(() => expect(begun).toEqual(['x', 'x']));
    for (const name of ['y', 'z']) await send(await learner(name));
    slots.lookNow('submission');
    await eventually(() => expect(begun).toEqual(['x', 'x', 'y']));
    await send(x, 'run');
    await send(x, 'run');
    slots.lookNow('run');
    await eventually(() => expect(begun).toEqual(['x', 'x', 'y', 'run', 'run']));
    await slots.stop(0);
  });

  it('another cohort’s submission, and then an exam’s, start while slow homework fills every other slot', async () => {
    const x = await learner('x');
    await flood(x, 3);
    await send(await learner('y'));
    const { begun, judge } = held();
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const slots = slotsOf(1, judge);
    await eventually(() => expect(begun).toEqual(['x']));
    vi.advanceTimersByTime(1001);
    await send(x, 'run');
    slots.lookNow('run');
    await eventually(() => expect(begun.toSorted()).toEqual(['x', 'x', 'y']));
    await send(await learner('z'));
    await send(await member('other', await cohort()));
    slots.lookNow('submission');
    await eventually(() => expect(begun.slice(3)).toEqual(['other']));
    await send(await examinee('exam', await cohort()));
    slots.lookNow('submission');
    await eventually(() => expect(begun.slice(4)).toEqual(['exam']));
    await slots.stop(0);
  });

  it.each([
    { slot: 'an ordinary slot', earlier: 0, first: ['exam', 'homework'] },
    { slot: 'the exams’ slot', earlier: 2, first: ['homework', 'homework', 'exam'] },
  ])('an examinee over budget waits only for their own job in $slot, while homework fills the rest', async (row) => {
    const ada = await examinee('exam', await cohort());
    await spend(ada, budgetMs + 1);
    const autumn = await cohort();
    for (let count = 0; count < 4; count += 1) await send(await member('homework', autumn));
    const { begun, judge } = held();
    const examEnds = Promise.withResolvers<void>();
    // No job counts as slow, which would open further slots.
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => clock.mockRestore());
    if (row.earlier === 0) await flood(ada, 2);
    const slots = slotsOf(2, async (job) => {
      const isFirstExam = owners.get(job.id) === 'exam' && !begun.includes('exam');
      const holding = judge(job);
      await (isFirstExam ? examEnds.promise : holding);
      await boss.complete(jobQueue, job.id);
    });
    if (row.earlier > 0) {
      await eventually(() => expect(begun).toHaveLength(row.earlier));
      await flood(ada, 2);
      slots.lookNow('submission');
    }
    await eventually(() => expect(begun).toEqual(row.first));
    examEnds.resolve();
    await eventually(() => expect(begun[row.first.length]).toBe('exam'));
    await slots.stop(0);
  });

  it('a job’s start, progress and end cost one statement each, however many slots are free', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const id = await send(await learner('x'));
    const store = createJobStore(unrestricted(database, 'worker'), workerId);
    const finished = Promise.withResolvers<void>();
    const statements = await statementsOf(async () => {
      const slots = slotsOf(4, async (job) => {
        await store.progress(job, 1, 2);
        await store.finish({ kind: 'submission', id, verdict: internalErrorVerdict(job) }, 5);
        finished.resolve();
      });
      await finished.promise;
      await new Promise(setImmediate);
      await slots.stop(60_000);
    });
    expect(statements).toHaveLength(3);
    expect(await boss.getJobById(jobQueue, id)).toMatchObject({ state: 'completed' });
  });

  it('a stopping worker hands back its unfinished jobs', async () => {
    const x = await learner('x');
    const id = await send(x);
    const { begun, judge } = held();
    const slots = slotsOf(1, judge);
    await eventually(() => expect(begun).toEqual(['x']));
    await slots.stop(0);
    expect((await take())?.id).toBe(id);
  });

  it('a worker retries a failed job, and carries on', async () => {
    const x = await learner('x');
    const y = await learner('y');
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
    const begun = Promise.withResolvers<void>();
    const cut = Promise.withResolvers<void>();
    const judge = () => (begun.resolve(), cut.promise);
    const slots = startSlots(1, {
      reader: unrestricted(database, 'worker'),
      workerId,
      boss,
      judge,
      log: (line) => lines.push(line),
    });
    await begun.promise;
    await slots.stop(0);
    cut.reject(new Error('The judge is closed.'));
  }
  expect(await take()).toMatchObject({ id, retryCount: 0 });
  expect(lines).toEqual([]);
});
