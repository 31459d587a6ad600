// @slow
/** Restores of backups that are older than an erasure. */
import { randomUUID } from 'node:crypto';
import { copyFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { addToLedger, entriesOf, ledgerIn, readLedger } from '#domain/erasure/ledger.ts';
import { readRowIds } from '#prisma/backup/row-ids.ts';
import { writeBackup } from '#prisma/backup/write.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { runModule, scratchDatabase, scratchFolder } from '#prisma/testing/scratch.ts';
import { allRows, backupOfRelease, query } from '#prisma/testing/tables.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { openDatabase } from '../database/database.ts';
import { readSettings } from '../settings.ts';
import { ledgersOf } from './erased-ids.ts';
import { keepErased } from './keep-erased.ts';

const newMachine = () => readSettings({ DATA_DIR: join(scratchFolder(), 'data') });

/** Returns the lines that it logs. */
async function start(databaseUrl: string, settings = newMachine()): Promise<string[]> {
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);
  const keeper = await keepErased({ settings, databaseUrl, log }, log);
  onTestFinished(() => keeper[Symbol.dispose]());
  return lines;
}

async function twoPeople() {
  const url = await scratchDatabase('migrated');
  const id = randomUUID();
  await query(
    url,
    `insert into "Account" (id, email, name, operator)
    values ('${id}', 'z@example.test', 'Zofia', false), (gen_random_uuid(), 'o@example.test', 'Olu', true)`,
  );
  return { url, id };
}

const names = (url: string) => query(url, 'select name from "Account"');

test.each([
  ['db15bef', 'built-in'],
  ['418128f', 'own'],
])('a new machine repeats erasures after restoring a backup of %s to its %s PostgreSQL', async (release, kind) => {
  const folder = scratchFolder();
  const file = join(folder, 'old.dojo.gz');
  copyFileSync(backupOfRelease(release), file);
  const ids = [...(await readRowIds(file, 'Account'))];
  await addToLedger(ledgerIn(folder), ids);
  const env = { DATA_DIR: newMachine().dataDir, DATABASE_URL: kind === 'own' ? await scratchDatabase('empty') : '' };
  const restored = await runModule(['ops/commands/backup.ts', 'restore', file], env);
  expect(restored).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(`It holds ${ids.length} erased accounts`),
  });

  const settings = readSettings(env, { signs: false });
  const { url, close } = await openDatabase(settings);
  try {
    await applyMigrations(url, null);
    const people = await query<Record<string, string>>(url, 'select id, name, email from "Account"');
    expect(people).toHaveLength(ids.length);
    expect((await start(url, settings)).join(' ')).toMatch(
      new RegExp(`^Erased ${ids.length} accounts again.* No operator is left`),
    );
    const { 'public."Erasure"': erased, ...rest } = await allRows(url);
    expect(erased).toHaveLength(ids.length);
    const traces = people.flatMap((person) => Object.values(person));
    expect(
      Object.values(rest)
        .flat()
        .filter((row) => traces.some((trace) => row.includes(trace))),
    ).toEqual([]);
    expect(await start(url, settings)).toEqual([]);
  } finally {
    await close();
  }
});

test('a restore passes erasures on to a site on another machine, unless it is refused', async () => {
  const { url, id } = await twoPeople();
  const folder = scratchFolder();
  const settings = newMachine();
  const file = join(folder, 'old.dojo.gz');
  await writeBackup({ databaseUrl: url, file, authSecret: null, now: new Date(), byHand: true });
  await addToLedger(ledgerIn(folder), [id]);
  const restore = (into: string) =>
    runModule(['ops/commands/backup.ts', 'restore', file], { DATA_DIR: settings.dataDir, DATABASE_URL: into });
  expect(await restore(url)).toMatchObject({ code: 1 });
  expect(await start(url, settings)).toEqual([]);
  const empty = await scratchDatabase('empty');
  expect((await restore(empty)).stdout).not.toContain('no list of erasures');
  await start(empty);
  expect(await names(empty)).toEqual([{ name: 'Olu' }]);
});

test('a restore says that it found no list of erasures, and where the list still helps', async () => {
  const { url, id } = await twoPeople();
  const folder = scratchFolder();
  const file = join(folder, 'alone.dojo.gz');
  await writeBackup({ databaseUrl: url, file, authSecret: null, now: new Date(), byHand: true });
  const settings = newMachine();
  const env = { DATA_DIR: settings.dataDir, DATABASE_URL: await scratchDatabase('empty') };
  const { code, stdout } = await runModule(['ops/commands/backup.ts', 'restore', file], env);
  expect(code).toBe(0);
  expect(stdout).toContain(`Found no list of erasures at ${ledgerIn(folder)}`);
  expect(stdout).toContain(`copy it into ${settings.backupDir} `);
  await addToLedger(ledgerIn(settings.backupDir), [id]);
  await start(env.DATABASE_URL, settings);
  expect(await names(env.DATABASE_URL)).toEqual([{ name: 'Olu' }]);
});

test('a start erases a person again even if other tools mangled their ledger entry', async () => {
  const { url, id } = await twoPeople();
  const settings = newMachine();
  const ledger = ledgerIn(settings.dataDir);
  mkdirSync(ledger, { recursive: true });
  for (const name of [`${id.toUpperCase()} (1).txt`, '.DS_Store']) writeFileSync(join(ledger, name), '\ufeff\0\r\n');
  expect(await start(url, settings)).toEqual([expect.stringContaining('Erased 1 account again')]);
  expect(await readLedger(ledgerIn(settings.backupDir))).toEqual([id]);
  expect(await names(url)).toEqual([{ name: 'Olu' }]);
});

test.each(['account', 'match'])('a roster entry is erased again if the backup is older than its %s', async (later) => {
  const { url, id } = await twoPeople();
  const invitation = randomUUID();
  const settings = newMachine();
  if (later === 'account') await query(url, `delete from "Account" where id = '${id}'`);
  await query(
    url,
    `with cohort as (insert into "Cohort" (id, name, "joinCode") values (gen_random_uuid(), 'Autumn', 'A') returning id)
    insert into "Invitation" (id, "cohortId", email, name, code, "invitedAt")
    select entry, id, name || '@uni.test', name, name, now()
    from cohort, (values ('${invitation}'::uuid, 'zofia'), (gen_random_uuid(), 'bob')) as roster (entry, name)`,
  );
  const entries = [id, ...entriesOf(id, [invitation])];
  await addToLedger(ledgerIn(settings.backupDir), entries);
  expect(await start(url, settings)).toEqual([expect.stringContaining('Erased 1 account again')]);
  expect(await query(url, 'select name from "Invitation"')).toEqual([{ name: 'bob' }]);
  expect((await readLedger(ledgerIn(settings.dataDir))).sort()).toEqual(entries);
  expect(await start(url, settings)).toEqual([]);
});

test('a site copies another machine’s erasures, and warns of an unreadable ledger', async () => {
  const url = await scratchDatabase('migrated');
  const id = randomUUID();
  const settings = newMachine();
  const [broken, spare] = ledgersOf(settings) as [string, string];
  mkdirSync(settings.backupDir, { recursive: true });
  symlinkSync(broken, broken);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const lines = await start(url, settings);
  await query(url, `insert into "Erasure" (id) values ('${id}')`);
  vi.advanceTimersByTime(60_000);
  await eventually(async () => expect(await readLedger(spare)).toEqual([id]));
  expect(lines).toEqual([expect.stringContaining(`cannot use ${broken}`)]);
});
