import { expect, it, onTestFinished, vi } from 'vitest';
import { withTestDatabase } from '#prisma/testing/database.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { query } from '#prisma/testing/tables.ts';
import { pageProcessesMax } from '../pages/page-process-count.ts';
import { connectionsOf, declareConnections } from './connection-limit.ts';

let url: string;
withTestDatabase({
  async begun(databaseUrl) {
    url = databaseUrl;
    await query(url, `alter database ${new URL(url).pathname.slice(1)} connection limit 30`);
  },
  async ending() {},
});

const declarations = `from pg_stat_activity where datname = current_database() and application_name like '%may open%'`;
const untilDeclared = (count: number) =>
  eventually(async () => expect(await query(url, `select pid ${declarations}`)).toHaveLength(count));

async function start(count: number) {
  const warnings: string[] = [];
  const { end } = await declareConnections(url, count, (line) => warnings.push(line));
  onTestFinished(end);
  return { warnings, end };
}

it('a start counts what an idle machine may open, until that machine stops', async () => {
  const first = await start(20);
  const second = await start(11);
  expect(first.warnings).toEqual([]);
  expect(second.warnings).toEqual([
    'This start may open 11 database connections, and other sites, workers and programs 20, but PostgreSQL allows 30. ' +
      'Requests would fail under load. Raise the database’s CONNECTION LIMIT from 30 to at least 31, or run fewer sites and workers.',
  ]);
  await first.end();
  await untilDeclared(1);
  expect((await start(19)).warnings).toEqual([]);
});

it('a start warns if it would need the connections that the server keeps for superusers', async () => {
  expect((await start(148)).warnings[0]).toMatch(/allows 147\..*max_connections from 150 to at least \d+/);
});

it('a machine still counts after it has lost its connection', async () => {
  await start(20);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldClearNativeTimers: true });
  onTestFinished(() => void vi.useRealTimers());
  await query(url, `select pg_terminate_backend(pid, 10000) ${declarations}`);
  await untilDeclared(0);
  vi.advanceTimersByTime(5000);
  vi.useRealTimers();
  await untilDeclared(1);
});

it('the largest start fits the built-in database', () => {
  expect(
    connectionsOf({ site: { pageProcesses: pageProcessesMax, sendsMail: true }, worker: { slots: 64 } }),
  ).toBeLessThan(147);
});
