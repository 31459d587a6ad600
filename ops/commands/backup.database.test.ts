// @slow
/** The commands as an operator runs them, on the built-in PostgreSQL. */
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { verifyBackup } from '#prisma/backup/read.ts';
import { restoreBackup } from '#prisma/backup/restore.ts';
import { initialiseCluster } from '#prisma/embedded/cluster.ts';
import { findPrograms } from '#prisma/embedded/programs.ts';
import { otherPostgres } from '#prisma/testing/other-postgres.ts';
import { runModule, scratchDatabase, scratchFolder } from '#prisma/testing/scratch.ts';
import { allRows, query, releasedBackup } from '#prisma/testing/tables.ts';
import { keepSecret } from '../server/data-directory.ts';
import { openDatabase } from '../server/database/database.ts';
import { readSettings } from '../server/settings.ts';

/** Relative file names start in `folder`, as they do where npm was typed. */
function terminal() {
  const folder = scratchFolder();
  const dataDir = join(folder, 'data');
  const run = (args: string[], env: Record<string, string> = {}) =>
    runModule(['ops/commands/backup.ts', ...args], { INIT_CWD: folder, DATA_DIR: dataDir, ...env });
  return { folder, dataDir, run };
}

const refusal = (words: string) => ({
  code: 1,
  stdout: '',
  stderr: expect.stringMatching(`^quorum-dojo: .*${words}.*\n$`),
});

test('an installation keeps every row and its secret through restore, backup and a move', async () => {
  const { folder, dataDir, run } = terminal();
  expect((await run(['restore', releasedBackup])).stdout).toContain('5 accounts, 14 submissions');
  expect(await run(['restore', releasedBackup])).toEqual(refusal('already holds a database'));

  const database = await openDatabase(readSettings({ DATA_DIR: dataDir }));
  try {
    expect(await run(['backup', 'running.gz'])).toMatchObject({ code: 0, stderr: '' });
    const { manifest } = await verifyBackup(join(folder, 'running.gz'));
    expect(manifest.authSecret).toBe((await verifyBackup(releasedBackup)).manifest.authSecret);
    expect(manifest.authSecret).toBe(database.authSecret);

    const own = {
      DATABASE_URL: await scratchDatabase('empty'),
      AUTH_SECRET: 'another secret of 32 or more characters',
    };
    expect((await run(['restore', 'running.gz'], own)).stdout).toContain('stay signed in only if AUTH_SECRET');
    expect(await allRows(own.DATABASE_URL)).toEqual(await allRows(database.url));
  } finally {
    await database.close();
  }
});

test('a mistaken backup command prints one line and creates nothing', async () => {
  const { folder, dataDir, run } = terminal();
  writeFileSync(join(folder, 'half.gz'), readFileSync(releasedBackup).subarray(0, 30_000));
  const ended = await Promise.all([
    run(['backup', 'new.gz']),
    runModule(['ops/commands/seed-demo.ts', '--remove'], { DATA_DIR: dataDir }),
    run(['backup']),
    run(['restore', 'half.gz']),
    run(['verify', releasedBackup]),
  ]);
  expect(ended).toEqual([
    refusal('holds no data'),
    refusal('holds no data'),
    refusal('name one file: npm run backup -- FILE'),
    refusal('is cut short'),
    { code: 0, stdout: expect.stringContaining('is an intact backup'), stderr: '' },
  ]);
  expect(readdirSync(folder)).toEqual(['half.gz']);
});

test('a start leaves another PostgreSQL version’s data alone, and prints steps that move it @full', async (context) => {
  const { folder, dataDir, run } = terminal();
  const [{ major }] = (await query(
    await scratchDatabase('empty'),
    `select (current_setting('server_version_num')::int / 10000)::text as major`,
  )) as [{ major: string }];
  chmodSync(folder, 0o755); // Under root, PostgreSQL runs as another user.
  const other = otherPostgres(major, folder) ?? context.skip('this system has no PostgreSQL of another major version');
  const cluster = join(dataDir, 'postgres');
  const settings = readSettings({ DATA_DIR: dataDir });
  mkdirSync(dataDir);
  const programs = {
    ...(await findPrograms(cluster)),
    initdb: join(other.bin, 'initdb'),
    postgres: join(other.bin, 'postgres'),
  };
  // Before version 17, PostgreSQL has no built-in locale.
  await initialiseCluster(programs, { directory: cluster, password: keepSecret(dataDir, 'postgres-password') }, [
    '--encoding=UTF8',
    '--locale=C',
  ]);
  process.env.OLD_POSTGRES = other.bin;
  const old = await openDatabase(settings).finally(() => delete process.env.OLD_POSTGRES);
  const before = await restoreBackup(old.url, releasedBackup)
    .then(() => allRows(old.url))
    .finally(() => old.close());

  const files = () =>
    readdirSync(dataDir, { recursive: true, encoding: 'utf8' }).map((name) => [
      name,
      statSync(join(dataDir, name)).mtimeMs,
    ]);
  const untouched = files();
  const told = await openDatabase(settings).then(() => '', String);
  expect(files()).toEqual(untouched);
  expect(told).toContain(`OLD_POSTGRES=/usr/lib/postgresql/${other.major}/bin npm run backup -- move.dojo.gz`);
  expect(told).toContain(`mv ${cluster} ${cluster}-${other.major}\n  3. npm run restore -- move.dojo.gz`);

  expect(await run(['backup', 'move.dojo.gz'], { OLD_POSTGRES: folder })).toEqual(refusal('must be the bin folder'));
  expect(await run(['backup', 'move.dojo.gz'], { OLD_POSTGRES: other.bin })).toMatchObject({ code: 0, stderr: '' });
  renameSync(cluster, `${cluster}-${other.major}`);
  expect(await run(['restore', 'move.dojo.gz'])).toMatchObject({ code: 0, stderr: '' });

  const moved = await openDatabase(settings);
  // Equal to the released data, so the backup of the stopped installation migrated nothing either.
  expect(await allRows(moved.url).finally(() => moved.close())).toEqual(before);
  expect(moved.authSecret).toBe(old.authSecret);
  expect(readFileSync(join(cluster, 'PG_VERSION'), 'utf8')).toBe(`${major}\n`);
  expect(existsSync(settings.backupDir)).toBe(false);
});
