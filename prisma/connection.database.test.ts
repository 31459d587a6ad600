import { performance } from 'node:perf_hooks';
import pg from 'pg';
import { PgBoss } from 'pg-boss';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createPrisma } from './client.ts';
import { poolOptions } from './connection.ts';
import type { PrismaClient } from './generated/client.ts';
import { withTestDatabase } from './testing/database.ts';
import { type SilentNetwork, startSilentNetwork } from './testing/silent-network.ts';

let databaseUrl: string;
let direct: PrismaClient;
withTestDatabase({
  begun(url) {
    databaseUrl = url;
    direct = createPrisma(url);
  },
  ending: () => direct.$disconnect(),
});

let network: SilentNetwork;
let site: PrismaClient;
beforeEach(async () => {
  network = await startSilentNetwork(databaseUrl);
  site = createPrisma(network.url, 'site');
  vi.spyOn(performance, 'eventLoopUtilization').mockReturnValue({ active: 0, idle: 0, utilization: 0 });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(async () => {
  vi.useRealTimers();
  await site.$disconnect();
  network.close();
});

/** Starts `ask` on a silent network, lets `ms` pass, and returns the error that it ends with. */
async function errorAfter(ms: number, ask: () => PromiseLike<unknown>): Promise<string> {
  const sent = network.silence();
  const outcome = ask().then(() => 'answered', String);
  await sent;
  await vi.advanceTimersByTimeAsync(ms);
  network.restore();
  return outcome;
}

const account = (name: string) => ({ data: { name, email: `${name}@example.test`, passwordHash: '' } });

it('the site gives up after 10 s on a database that accepts a connection and says nothing', async () => {
  expect(await errorAfter(10_000, () => site.account.count())).toContain('did not accept a connection');
  expect(await site.account.count({ where: { name: 'nobody' } })).toBe(0);
});

it('the site gives up after 20 s on a connection that falls silent, and works again afterwards', async () => {
  await site.account.count();
  expect(await errorAfter(20_000, () => site.account.count())).toContain('did not answer within 20 s');
  expect(await site.account.count({ where: { name: 'nobody' } })).toBe(0);
});

it('a write after an abandoned transaction is committed, and the abandoned one is not', async () => {
  const abandoned = site.$transaction(async (transaction) => {
    await transaction.account.create(account('abandoned'));
    throw new Error(await errorAfter(20_000, () => transaction.account.count()));
  });
  await expect(abandoned).rejects.toThrow('did not answer');
  await site.account.create(account('later'));
  expect(await direct.account.findMany({ select: { name: true } })).toEqual([{ name: 'later' }]);
});

it('a connection that answers stays open, however long it is in use', async () => {
  const backend = () => site.$queryRaw`select pg_backend_pid()`;
  const first = await backend();
  for (let round = 0; round < 5; round++) {
    await expect(site.$transaction((one) => one.$queryRaw`select 1 / 0`)).rejects.toThrow('division by zero');
    await vi.advanceTimersByTimeAsync(9000);
    expect(await backend()).toEqual(first);
  }
});

it('a connection stays open while a busy pool hands it from one query straight to the next', async () => {
  const pool = new pg.Pool({ ...poolOptions(network.url, 'site'), connectionTimeoutMillis: 0, max: 1 });
  const queries = Array.from({ length: 5 }, async () => {
    await pool.query('select pg_sleep(0.01)');
    vi.advanceTimersByTime(9000);
  });
  const outcomes = await Promise.allSettled(queries);
  await pool.end();
  expect(outcomes.filter(({ status }) => status === 'rejected')).toEqual([]);
});

it('a worker’s queue gives up on a silent database after a minute', async () => {
  const options = { migrate: false, schedule: false, supervise: false, registerInstance: false };
  const boss = new PgBoss({ ...poolOptions(network.url, 'worker'), ...options, max: 1 }).on('error', () => {});
  await boss.start();
  expect(await errorAfter(60_000, () => boss.getQueues())).toContain('did not answer within 60 s');
  vi.useRealTimers();
  await boss.stop({ graceful: false });
});
