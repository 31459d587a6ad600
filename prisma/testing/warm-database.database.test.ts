import { expect, onTestFinished, test } from 'vitest';
import { withConnection } from '../connect.ts';
import { queueSchema, queueVersionTable } from '../queue/schema.ts';
import { addingJob } from '../queue/testing/jobs.ts';
import { someAttempt } from './attempt.ts';
import { allRows } from './tables.ts';
import { urlOf } from './test-server.ts';
import { borrowDatabase, returnDatabase, type WarmDatabase } from './warm-database.ts';

async function borrowAfter(used: WarmDatabase): Promise<WarmDatabase> {
  returnDatabase(used);
  const next = await borrowDatabase();
  onTestFinished(() => returnDatabase(next));
  return next;
}

test('a test file finds no rows or jobs of the file before it', async () => {
  const used = await borrowDatabase();
  const { id } = await used.client.account.create({ data: { name: 'Ada', email: 'ada@example.test' } });
  await someAttempt(used.client, id);
  await used.client.$executeRawUnsafe(addingJob);
  const rows = await allRows(urlOf((await borrowAfter(used)).name));
  const filled = Object.keys(rows).filter((table) => rows[table]!.length > 0);
  expect(filled.toSorted()).toEqual([`${queueSchema}.queue`, queueVersionTable, 'public._prisma_migrations']);
});

test('a test file gets a new database if the file before it changed a table', async () => {
  const used = await borrowDatabase();
  await used.client.$executeRaw`alter table "Draft" add constraint refuse_all check (false)`;
  expect((await borrowAfter(used)).name).not.toBe(used.name);
});

test('a test file gets a new database if the file before it left a connection open', async () => {
  const used = await borrowDatabase();
  const next = await withConnection(urlOf(used.name), () => borrowAfter(used));
  expect(next.name).not.toBe(used.name);
});
