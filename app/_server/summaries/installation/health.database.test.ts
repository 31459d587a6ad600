import pg from 'pg';
import { expect, it, vi } from 'vitest';
import { database, databaseUrl } from '#server/database.ts';
import { withServerDatabase } from '#server/testing/database.ts';
import { canWrite } from './health.ts';
import { answerHealth } from './monitor-requests.ts';

withServerDatabase();

it('a monitor learns that nothing can be saved, though pages can still be read', async () => {
  expect(await canWrite()).toBe(true);
  const other = new pg.Client({ connectionString: databaseUrl() });
  await other.connect();
  const setTo = async (setting: string) => {
    await other.query(`alter database "${new URL(databaseUrl()).pathname.slice(1)}" ${setting}`);
    // Connections keep the setting that they opened with. Our role may not end an autovacuum worker's.
    await other.query(`select pg_terminate_backend(pid) from pg_stat_activity
      where datname = current_database() and usename = current_user and pid <> pg_backend_pid()`);
  };
  const log = vi.spyOn(console, 'error').mockReturnValue();
  await setTo('set default_transaction_read_only = on');
  const answer = await vi.waitFor(async () => {
    const response = await answerHealth({ servesPages: () => true });
    const body: unknown = await response.json();
    expect(body).toEqual({ status: 'read-only' });
    return response;
  });
  expect(answer.status).toBe(503);
  expect(await database().account.count()).toBe(0);
  await setTo('reset default_transaction_read_only');
  await vi.waitFor(async () => expect(await canWrite()).toBe(true));
  log.mockRestore();
  await other.end();
});
