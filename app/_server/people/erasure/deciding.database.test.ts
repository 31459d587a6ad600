/** Who can be erased, and what happens when something else is going on. */
import { writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { eraseAccount } from '#domain/erasure/erase.ts';
import { readLedger } from '#domain/erasure/ledger.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { createJobStore } from '#domain/work/judging/job-store.ts';
import { keepErased } from '#ops/server/backup/keep-erased.ts';
import { withConnection } from '#prisma/connect.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { allRows, query } from '#prisma/testing/tables.ts';
import { database } from '#server/database.ts';
import { removeAndEndSessions } from '#server/requests/session/end-sessions.ts';
import { kata, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { selectOptionalCase, selectOwnRequest } from './queries.ts';
import { askForErasure, declineRequest, mayAskForErasure, withdrawRequest } from './requests.ts';
import { orderFor } from './testing/erasing.ts';

withServerDatabase();
afterEach(() => void vi.unstubAllEnvs());

type Order = Awaited<ReturnType<typeof orderFor>>;
const url = () => process.env['DATABASE_URL']!;
const refusal = (words: string) => ({ kind: 'refused', message: expect.stringContaining(words) });
const change = (id: string, data: object) => database().account.update({ where: { id }, data });

test('the only operator cannot ask for erasure, and asking twice keeps the first date', async () => {
  await database().account.updateMany({ data: { operator: false } });
  const operator = await someActor(true);
  expect(await mayAskForErasure(operator)).toMatchObject({ kind: 'denied' });
  await someActor(true);
  expect(await mayAskForErasure(operator)).toEqual({ kind: 'allowed' });
  await database().erasureRequest.create({ data: { accountId: operator.id, askedAt: startedAt } });
  await askForErasure(operator.id);
  expect(await selectOwnRequest(operator)).toMatchObject({ askedAt: startedAt });
});

test.each<[string, string, (order: Order) => unknown]>([
  ['the request was withdrawn', 'no open request', ({ accountId }) => withdrawRequest(accountId)],
  ['it was declined', 'no open request', ({ by, accountId }) => declineRequest(by, accountId, 'No.')],
  ['the operator was dismissed', 'no longer an operator', ({ by }) => change(by, { operator: false })],
  ['it is the operator’s own', 'another operator', (order) => Object.assign(order, { accountId: order.by })],
  ['it is a demo account', 'demo', ({ accountId }) => change(accountId, { demo: true })],
  ['there is new work', 'has changed', async ({ accountId }) => started(await change(accountId, {}), 'practice')],
  ['the ledger cannot be written', 'Check BACKUP_DIR', ({ ledger }) => writeFileSync(ledger, '')],
])('nothing is erased, now or later, if %s', async (_, words, meanwhile) => {
  const order = await orderFor(await someActor());
  await meanwhile(order);
  const before = await allRows(url());
  expect(await eraseAccount(database(), order)).toEqual(refusal(words));
  expect(await allRows(url())).toEqual(before);
  expect(await readLedger(order.ledger)).toEqual([]);
});

test('a removed account needs no request, and of two operators only one erases it', async () => {
  const person = await someActor();
  const operator = await someActor(true);
  expect(await selectOptionalCase(operator, person.id)).toMatchObject({ next: { kind: 'denied' } });
  await removeAndEndSessions(database(), person.id, operator.id);
  const order = await orderFor(person);
  await withdrawRequest(person.id);
  const both = await Promise.all([order.by, operator.id].map((by) => eraseAccount(database(), { ...order, by })));
  expect(both.map(({ kind }) => kind).sort()).toEqual(['erased', 'refused']);
  expect(await readLedger(order.ledger)).toEqual([person.id]);
});

test('an erasure survives a deadlock, and a late verdict brings nothing back', async () => {
  const person = await someActor();
  const { id, attempt } = await submitted(person, startedAt);
  const store = createJobStore(unrestricted(database(), 'worker'), attempt);
  await store.take({ kind: 'submission', id });
  const order = await orderFor(person);
  await withConnection(url(), async (writer) => {
    await writer.query(`begin; select from "Attempt" where id = '${attempt}' for update`);
    const erasing = eraseAccount(database(), order);
    const blocked = `select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
    await eventually(async () => expect(await query(url(), blocked)).toHaveLength(1));
    await writer.query(`insert into "JudgingShare" ("accountId", "begunAt") values ('${person.id}', now()); commit`);
    expect(await erasing).toEqual({ kind: 'erased' });
  });
  expect(await store.finish({ kind: 'submission', id, verdict: internalErrorVerdict({ id: '', kata }) }, 5)).toBe(
    false,
  );
  const { 'public."Erasure"': _, ...rest } = await allRows(url());
  expect(JSON.stringify(rest)).not.toMatch(new RegExp(`${person.id}|${id}`));
});

test('an erasure whose commit is lost can no longer be withdrawn, and the site finishes it', async () => {
  const order = await orderFor(await someActor());
  await query(
    url(),
    `create function crash() returns trigger language plpgsql as $$ begin raise 'power cut'; end $$;
    create constraint trigger crash after insert on "Erasure" initially deferred for each row execute function crash()`,
  );
  await expect(eraseAccount(database(), order)).rejects.toThrow('power cut');
  await query(url(), 'drop function crash cascade');
  const backupDir = dirname(order.ledger);
  vi.stubEnv('BACKUP_DIR', backupDir);
  expect(await withdrawRequest(order.accountId)).toEqual(refusal('is being erased'));
  const log = vi.fn();
  const keeper = await keepErased({ settings: { backupDir, dataDir: backupDir }, databaseUrl: url(), log }, log);
  keeper[Symbol.dispose]();
  expect(log.mock.calls).toEqual([[expect.stringContaining('Erased 1 account again')]]);
  expect(await database().account.count({ where: { id: order.accountId } })).toBe(0);
});
