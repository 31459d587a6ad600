import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { unrestricted } from '#domain/work/access/reader.ts';
import { readVerdicts } from '#domain/work/queue/figures.ts';
import { addRetriedJob } from '#prisma/queue/testing/jobs.ts';
import { someAttempt } from '#prisma/testing/attempt.ts';
import { database } from '#server/database.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { readFigures, type Figures } from './figures.ts';

withServerDatabase();
const backups = (process.env['BACKUP_DIR'] = mkdtempSync(join(tmpdir(), 'quorum-dojo-figures-')));
afterAll(() => rmSync(backups, { recursive: true }));

const read = async (): Promise<Figures> => (await readFigures())!;
const ago = (seconds: number): Date => new Date(Date.now() - seconds * 1000);
const work = { kata: 'logical-clocks', language: 'typescript', source: Buffer.from('') };

it('a new installation has nothing waiting, judged or backed up, and all its migrations', async () => {
  expect(await read()).toMatchObject({
    queue: { waiting: { submissions: 0, runs: 0 }, oldestWaitSeconds: 0, oldestTurnSeconds: 0, inHand: {} },
    recent: { katas: [], waitSeconds: null },
    migrations: { missing: 0, unknown: 0 },
    backup: { last: null, unreadable: false },
    accounts: { lockedOut: 0, firstAtMs: null },
  });
});

it('the queue’s figures tell a normal wait from one behind a learner’s own jobs or budget', async () => {
  const busy = await someActor();
  const greedy = await someActor();
  const patient = await someActor();
  const workerId = randomUUID();
  await database().run.createMany({
    data: [
      { ...work, accountId: busy.id, createdAt: ago(9100), state: 'running', workerId },
      { ...work, accountId: busy.id, createdAt: ago(9000) },
      { ...work, accountId: greedy.id, createdAt: ago(8000) },
      { ...work, accountId: patient.id, createdAt: ago(1000) },
    ],
  });
  await database().jobShare.create({ data: { accountId: greedy.id, begunAt: ago(8000), usedMs: 30_000 } });
  expect((await read()).queue).toEqual({
    waiting: { submissions: 0, runs: 3 },
    people: 3,
    oldestWaitSeconds: expect.closeTo(9000, -3),
    oldestTurnSeconds: expect.closeTo(1000, -3),
    inHand: { [workerId]: 1 },
    lacking: [],
  });
});

it('a learner’s runs do not hide how long their submission has waited', async () => {
  const { id: accountId } = await someActor();
  const { id: attemptId } = await someAttempt(database(), accountId);
  await database().submission.create({ data: { ...work, accountId, attemptId, createdAt: ago(5000) } });
  await database().run.create({ data: { ...work, accountId, state: 'running', workerId: randomUUID() } });
  await database().jobShare.create({ data: { accountId, begunAt: ago(0), submissionBegunAt: ago(3000) } });
  expect((await read()).queue.oldestTurnSeconds).toBeCloseTo(3000, -3);
});

it('the Installation page counts verdicts and internal errors, and says where the judge’s time went', async () => {
  const { id: accountId } = await someActor();
  const { id: attemptId } = await someAttempt(database(), accountId);
  const judged = (kind: string, judgedAt: Date) =>
    database().submission.create({
      data: { ...work, accountId, attemptId, state: 'done', verdict: { kind }, judgedAt },
    });
  const { id } = await judged('exhausted', ago(0));
  await judged('internal-error', ago(7200));
  await database().run.create({ data: { ...work, accountId, state: 'done', report: { kind: 'internal-error' } } });
  await addRetriedJob(database(), id);
  const { verdicts, recent } = await read();
  expect(verdicts).toMatchObject({ byKind: { exhausted: 1, 'internal-error': 1, passed: 0 }, internalErrors: 1 });
  expect(verdicts.perMinute.filter((count) => count > 0)).toEqual([1]);
  expect(recent).toMatchObject({
    katas: [{ kata: work.kata, jobs: 1, seconds: 5, overLimit: 1, overLimitSeconds: 5, retried: 1 }],
    waitSeconds: { median: 2, p95: 2 },
  });
});

it('a user counts as locked out from their password request until a link is made', async () => {
  const { id } = await someActor();
  await database().account.update({ where: { id }, data: { passwordAskedAt: ago(60) } });
  expect((await read()).accounts.lockedOut).toBe(1);
  const link = { tokenHash: Buffer.from('hash'), accountId: id, createdAt: ago(0), expiresAt: ago(-60) };
  await database().passwordLink.create({ data: link });
  expect((await read()).accounts.lockedOut).toBe(0);
});

it('the Installation page reads the last backup, and survives a damaged status file', async () => {
  const last = { at: '2026-03-01T03:00:00.000Z', file: 'daily', bytes: 7 };
  writeFileSync(join(backups, 'status.json'), JSON.stringify({ last, failure: null }));
  expect((await read()).backup).toMatchObject({ last, unreadable: false });
  writeFileSync(join(backups, 'status.json'), '{"last":');
  expect((await read()).backup).toMatchObject({ last: null, unreadable: true });
});

it('the Installation page notices a lost worker, and a database of another version', async () => {
  await database().worker.createMany({ data: [60, 7200].map((age) => ({ id: randomUUID(), seenAt: ago(age) })) });
  await database().$executeRaw`
    update _prisma_migrations set migration_name = 'later' where migration_name like '%_quota_use'`;
  expect(await read()).toMatchObject({ workers: [], lostWorkers: 1, migrations: { missing: 1, unknown: 1 } });
});

it('cohorts’ own katas share one figure, which names none of them', async () => {
  const { id: accountId } = await someActor();
  for (const kata of ['own-0123456789ab', 'own-ba9876543210']) {
    const { id } = await database().run.create({ data: { ...work, kata, accountId, state: 'done' } });
    await addRetriedJob(database(), id);
  }
  const { katas } = (await read()).recent;
  expect(katas.filter(({ kata }) => kata !== work.kata)).toMatchObject([{ kata: 'own-katas', jobs: 2 }]);
});

it.each([
  ['own-0123456789ab', { kataError: { message: 'It threw.' } }, 0],
  ['own-0123456789ab', {}, 2],
  ['grow-only-counter', { kataError: { message: 'It threw.' } }, 2],
])('the operator hears of every internal error but an own kata’s failing suite: %s, %j', async (kata, more, added) => {
  const { id: accountId } = await someActor();
  const { id: attemptId } = await someAttempt(database(), accountId);
  const before = (await readVerdicts(unrestricted(database(), 'queue'))).internalErrors;
  const result = { kind: 'internal-error', ...more };
  const row = { ...work, kata, accountId, state: 'done' } as const;
  await database().submission.create({ data: { ...row, attemptId, verdict: result, judgedAt: ago(0) } });
  await database().run.create({ data: { ...row, report: result } });
  expect((await readVerdicts(unrestricted(database(), 'queue'))).internalErrors).toBe(before + added);
});
