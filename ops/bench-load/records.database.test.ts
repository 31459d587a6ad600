import { randomUUID } from 'node:crypto';
import { expect, it } from 'vitest';
import { database } from '../../app/_server/database.ts';
import { withServerDatabase } from '../../app/_server/testing/database.ts';
import { createRecords } from '../../worker/records.ts';
import { someAttempt } from '../../prisma/testing/attempt.ts';
import { countJudgings, enrol, readStored } from './records.ts';

withServerDatabase();

it('the load benchmark sees each time that a worker takes a submission, and does not count its progress', async () => {
  await countJudgings(database());
  const [accountId] = (await enrol(database(), 1)) as [string];
  const { id: attemptId, kata } = await someAttempt(database(), accountId);
  const data = { accountId, attemptId, kata, language: 'typescript', source: new Uint8Array() };
  const job = { kind: 'submission', id: (await database().submission.create({ data })).id } as const;
  const worker = createRecords(database(), randomUUID());
  await worker.take(job);
  await worker.progress(job, 1, 2);
  expect((await readStored(database())).jobs).toMatchObject([{ id: job.id, outcome: null, taken: 1, finished: 0 }]);
  await createRecords(database(), randomUUID()).take(job);
  expect((await readStored(database())).jobs).toMatchObject([{ taken: 2 }]);
});
