import { expect, onTestFinished, test, vi } from 'vitest';
import { createPrisma, type Database } from './client.ts';
import { withConnection } from './connect.ts';
import { poolSize } from './connection.ts';
import { whenFree } from './give-way.ts';
import { withTestDatabase } from './testing/database.ts';
import { eventually } from './testing/eventually.ts';
import { query } from './testing/tables.ts';

let url: string;
let site: Database;
withTestDatabase({
  begun(databaseUrl) {
    url = databaseUrl;
    site = createPrisma(`${url}?statement_timeout=15000`, 'site');
  },
  ending: () => site.$disconnect(),
});

test('an operator’s stricter limit stays', async () => {
  expect(await site.$queryRaw`show statement_timeout`).toEqual([{ statement_timeout: '15s' }]);
});

test.for([
  ['site', 119],
  ['worker', 59],
  ['command', 3599],
] as const)('a transaction of the %s may last %i seconds', async ([program, seconds]) => {
  const client = createPrisma(url, program);
  onTestFinished(async () => {
    vi.useRealTimers();
    await client.$disconnect();
  });
  await client.$connect();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const rows = await client.$transaction(async (transaction) => {
    vi.advanceTimersByTime(seconds * 1000);
    return transaction.$queryRaw`select 1 as one`;
  });
  expect(rows).toEqual([{ one: 1 }]);
});

test('a site that lost every connection in a stall repeats each transaction, and stores it once', async () => {
  const stallOnce = (name: string): Promise<void> => {
    let tries = 0;
    return whenFree(() =>
      site.$transaction(async (transaction) => {
        await transaction.account.create({ data: { name, email: `${name}@example.test` } });
        if (++tries > 1) return;
        await transaction.$executeRaw`select pg_advisory_xact_lock(hashtext(${name}))`;
        await transaction.$executeRaw`set local idle_in_transaction_session_timeout = 1`;
        await query(url, `select pg_advisory_xact_lock(hashtext('${name}'))`);
      }),
    );
  };
  await Promise.all(Array.from({ length: poolSize }, (_, index) => stallOnce(`learner${index}`)));
  expect(await site.account.count()).toBe(poolSize);
});

test('a client that gives up leaves no backend waiting @slow', async () => {
  const waiting = () =>
    site.$queryRaw`select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  await withConnection(url, async (holder) => {
    await holder.query('select pg_advisory_lock(1)');
    const givingUp = new AbortController();
    const asked = withConnection(url, (client) => client.query('select pg_advisory_lock(1)'), givingUp.signal);
    await eventually(async () => expect(await waiting()).toHaveLength(1));
    givingUp.abort();
    await expect(asked).rejects.toThrow('aborted');
    await eventually(async () => expect(await waiting()).toEqual([]));
  });
});
