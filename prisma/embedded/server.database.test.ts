// @slow
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { scratchDatabase, scratchFolder } from '../testing/scratch.ts';
import { query } from '../testing/tables.ts';
import { startEmbedded } from './server.ts';

test('a server whose shutdown hangs still stops, and keeps its committed data', async () => {
  const directory = join(scratchFolder(), 'postgres');
  const postgres = await startEmbedded({ directory, password: 'secret' });
  await query(postgres.databaseUrl, `create table kept as select 'committed' as word`);
  // A frozen server stands in for one on a full disk, which only root could mount.
  process.kill(parseInt(readFileSync(join(directory, 'postmaster.pid'), 'utf8'), 10), 'SIGSTOP');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const stopped = postgres.stop();
  vi.advanceTimersByTime(20_000);
  vi.useRealTimers();
  await stopped;
  expect(await postgres.ended).toBe('PostgreSQL exited (SIGKILL)');

  // PostgreSQL refuses to start until the old server's children have noticed its death.
  const again = await vi.waitFor(() => postgres.startAgain(), { timeout: 100_000, interval: 200 });
  expect(await query(again.databaseUrl, 'select word from kept').finally(again.stop)).toEqual([{ word: 'committed' }]);
});

test('a plain copy of the data opens, although it belongs to the user who made it', async () => {
  const folder = scratchFolder();
  await (await startEmbedded({ directory: join(folder, 'original'), password: 'secret' })).stop();
  execFileSync('cp', ['-r', 'original', 'copy'], { cwd: folder });
  const copy = await startEmbedded({ directory: join(folder, 'copy'), password: 'secret' });
  await copy.stop();
  expect(copy.created).toBe(false);
});

test('the database uses no feature that only some PostgreSQL builds have', async () => {
  const [found] = await query(
    await scratchDatabase('migrated'),
    `select (select datlocprovider from pg_database where datname = current_database()) as locale,
      (select array_agg(extname::text) from pg_extension) as extensions,
      (select count(*)::int from pg_depend where refclassid = 'pg_collation'::regclass) as collations,
      (select count(*)::int from pg_attribute where attcompression <> '') as compressions,
      current_setting('default_toast_compression') as toast,
      current_setting('wal_compression') as wal,
      current_setting('jit') as jit`,
  );
  expect(found).toEqual({
    locale: 'b',
    extensions: ['plpgsql'],
    collations: 0,
    compressions: 0,
    toast: 'pglz',
    wal: 'off',
    jit: 'off',
  });
});
