import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { eventually } from '#prisma/testing/eventually.ts';
import { scratchFolder } from '#prisma/testing/scratch.ts';
import { releasedBackup } from '#prisma/testing/tables.ts';
import { database } from '#server/database.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { listCopies } from './copies.ts';
import { listOpenErasures, selectOptionalCase } from './queries.ts';
import { backUp, erase } from './testing/erasing.ts';

withServerDatabase();

test('the operator sees which backups hold a person and when each goes, until the last has gone', async () => {
  const folder = scratchFolder();
  const person = await someActor();
  const operator = await someActor(true);
  const settings = {
    DATA_DIR: join(folder, 'data'),
    BACKUP_DIR: join(folder, 'share'),
    DAILY_BACKUPS: '3',
    DATABASE_BUILT_IN: '1',
  };
  for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const file = join(folder, 'made.gz');
  await backUp(file);
  const holding = readFileSync(file);
  const without = readFileSync(releasedBackup);
  const files = {
    // Cut after the accounts, to show that nothing further is read.
    'share/by-hand.txt': `${gunzipSync(holding).toString().split('\\.\n')[0]}\\.\n`,
    'share/daily-2026-01-01.dojo.gz': holding,
    'share/daily-2026-01-02.dojo.gz': without,
    'share/damaged.dojo.gz': holding.subarray(0, 300),
    'share/dump-custom': 'PGDMP\x01',
    'share/dump-plain': '--\n-- PostgreSQL database dump\n--\n',
    'share/dump.sql.gz': gzipSync('--\n'),
    'share/status.json': '{}',
    'data/backups/before-upgrade-1.dojo.gz': holding,
    'data/postgres/PG_VERSION': '18',
    'data/postgres-before-restore/PG_VERSION': '18',
  };
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  await erase(person);

  const copies = await eventually(async () => [...(await listCopies([{ id: person.id, invitations: [] }]))!]);
  expect(copies.map(({ path, kind, goesAfter }) => [relative(folder, path), kind, goesAfter])).toEqual([
    ['share/by-hand.txt', 'backup', null],
    ['share/daily-2026-01-01.dojo.gz', 'backup', 2],
    ['share/damaged.dojo.gz', 'unreadable', null],
    ...['-custom', '-plain', '.sql.gz'].map((end) => [`share/dump${end}`, 'unreadable', null]),
    ['data/backups/before-upgrade-1.dojo.gz', 'backup', null],
    ['data/postgres-before-restore', 'set-aside', null],
  ]);
  expect((await listOpenErasures(operator)).lingering).toMatchObject([{ id: person.id }]);
  for (const { path } of copies) rmSync(path, { recursive: true });
  await eventually(async () => expect((await listOpenErasures(operator)).lingering).toEqual([]));
});

test('a backup from before the account is listed if its roster names the person', async () => {
  const folder = scratchFolder();
  const { cohortId, invite } = await someTerm();
  const operator = await someActor(true);
  for (const name of ['DATA_DIR', 'BACKUP_DIR']) vi.stubEnv(name, folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  writeFileSync(join(folder, 'without.dojo.gz'), readFileSync(releasedBackup));
  await invite('Zofia', 'S1');
  const file = join(folder, 'with.dojo.gz');
  await backUp(file);
  const person = await someActor();
  await database().invitation.updateMany({ where: { cohortId }, data: { accountId: person.id } });
  await erase(person);
  await eventually(async () =>
    expect(await selectOptionalCase(operator, person.id)).toMatchObject({ copies: [{ path: file, kind: 'backup' }] }),
  );
});
