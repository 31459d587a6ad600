// @slow
import { randomUUID } from 'node:crypto';
import { beforeAll, expect, it } from 'vitest';
import type { RunOutcome } from '#contract/verdict/run-report.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { examMinute, storeSitting } from '#server/testing/exam.ts';
import { digestOf } from './people/ledger.ts';
import { findFaults, sumJudging } from './people/tally.ts';
import { countUnsubmitted, enrol, readStored, recordWrites } from './rows.ts';

withServerDatabase();
beforeAll(() => recordWrites(database()));

it('the load benchmark counts each time a worker takes a job, but not its progress', async () => {
  const { learners } = await enrol(database(), 1);
  const accountId = learners[0]!;
  const { id: attemptId, kata } = await someAttempt(database(), accountId);
  const data = { accountId, attemptId, kata, language: 'typescript', source: new Uint8Array() };
  const job = { kind: 'submission', id: (await database().submission.create({ data })).id } as const;
  const worker = createJobStore(unrestricted(database(), 'worker'), randomUUID());
  await worker.take(job);
  await worker.progress(job, 1, 2);
  expect((await readStored(database(), learners)).jobs).toEqual([
    { id: job.id, digest: digestOf(''), kind: 'submission', outcome: null, taken: 1, finished: 0, cpuMs: 0 },
  ]);
  await createJobStore(unrestricted(database(), 'worker'), randomUUID()).take(job);
  expect((await readStored(database(), learners)).jobs).toMatchObject([{ taken: 2 }]);
});

it('the load benchmark tells a replaced draft from one that was never committed', async () => {
  const { learners } = await enrol(database(), 1);
  const { id: attemptId } = await someAttempt(database(), learners[0]!);
  const row = (revision: number) => ({ revision, source: new TextEncoder().encode(`text ${revision}`) });
  await database().draft.create({ data: { attemptId, tab: randomUUID(), savedAt: new Date(0), ...row(1) } });
  const undone = database().$transaction(async (transaction) => {
    await transaction.draft.updateMany({ where: { attemptId }, data: row(2) });
    throw new Error('crash');
  });
  await expect(undone).rejects.toThrow('crash');
  await database().draft.updateMany({ where: { attemptId }, data: row(3) });

  const stored = await readStored(database(), learners);
  const lostOf = (...revisions: number[]): number => {
    const drafts = revisions.map((revision) => ({
      attempt: attemptId,
      revision,
      digest: digestOf(`text ${revision}`),
    }));
    return findFaults({ drafts, jobs: [] }, stored).draftsLost;
  };
  expect([lostOf(1, 3), lostOf(1, 2, 3)]).toEqual([0, 1]);
});

it('the load benchmark tells a replay from a run, and knows what each cost the judge', async () => {
  const { learners } = await enrol(database(), 1);
  const data = { accountId: learners[0]!, kata: 'raft-election', language: 'python', source: new Uint8Array() };
  const worker = createJobStore(unrestricted(database(), 'worker'), randomUUID());
  const report = { kind: 'ran' } as RunOutcome;
  const run = await database().run.create({ data });
  const replay = await database().run.create({ data: { ...data, report: { seed: 1 } } });
  await worker.finish({ kind: 'run', id: run.id, report }, 200);
  await worker.finish({ kind: 'run', id: replay.id, report }, 30);
  expect(sumJudging((await readStored(database(), learners)).jobs)).toMatchObject({
    runs: { count: 1, cpuMs: 200 },
    replays: { count: 1, cpuMs: 30 },
  });
});

it('the load benchmark notices if an exam’s last timely draft was not submitted', async () => {
  const cohort = await enrol(database(), 1);
  const accountId = cohort.learners[0]!;
  const { id: attemptId, kata } = await storeSitting({ id: accountId } as Actor, cohort.id, {
    sessionId: randomUUID(),
  });
  const workAt = (minute: number) => ({ attemptId, language: 'python', source: new Uint8Array([minute]) });
  const submit = (minute: number) => database().submission.create({ data: { accountId, kata, ...workAt(minute) } });
  for (const minute of [29, 30, 31])
    await database().draft.create({
      data: { ...workAt(minute), revision: minute, tab: randomUUID(), savedAt: examMinute(minute) },
    });
  await submit(29);
  expect(await countUnsubmitted(database(), cohort)).toBe(1);
  await submit(30);
  expect(await countUnsubmitted(database(), cohort)).toBe(0);
});
