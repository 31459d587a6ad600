// @slow
/** Commands and starts on a copy of a data directory, which has the original's port and password. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '#prisma/testing/scratch.ts';
import { query } from '#prisma/testing/tables.ts';
import { readSettings } from '../settings.ts';
import { openDatabase } from './database.ts';
import { withDatabase, withUnchangedDatabase } from './reach-database.ts';

async function start(dataDir: string) {
  const database = await openDatabase(readSettings({ DATA_DIR: dataDir }), () => {});
  onTestFinished(() => database.close());
  return database;
}

/** Adds a note as a command would, and returns all the notes in the database that it reached. */
const note = (dataDir: string, text: string): Promise<string[]> =>
  withUnchangedDatabase(readSettings({ DATA_DIR: dataDir }), async (url) => {
    await query(
      url,
      `create table if not exists notes (n serial, text text); insert into notes (text) values ('${text}')`,
    );
    return (await query<{ text: string }>(url, 'select text from notes order by n')).map((row) => row.text);
  });

const copyFolder = (from: string, to: string) => execFileSync('cp', ['-Rp', from, to]);

function rewrite(file: string, edit: (text: string) => string): void {
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
}

/** A stopped installation. Each test copies it, which is much quicker than creating a cluster. */
let installed: string;
beforeAll(async () => {
  installed = mkdtempSync(join(tmpdir(), 'quorum-dojo-installed-'));
  await (await openDatabase(readSettings({ DATA_DIR: installed }))).close();
});
afterAll(() => rmSync(installed, { recursive: true }));

test('commands and starts use the given folder, even if it was copied, linked or moved', async () => {
  const folder = scratchFolder();
  const at = (name: string) => join(folder, name);
  copyFolder(installed, at('original'));
  copyFolder(at('original'), at('stopped'));
  const original = await start(at('original'));
  copyFolder(at('original'), at('running'));
  copyFolder(at('original'), at('released'));
  // The lock of 418128f names no folder.
  rewrite(at('released/lock'), (text) => JSON.stringify({ ...JSON.parse(text), folder: undefined }));

  expect(await note(at('original'), 'first')).toEqual(['first']);
  for (const copy of ['stopped', 'released']) expect(await note(at(copy), copy)).toEqual([copy]);
  const second = await start(at('running'));
  expect(second.url).not.toBe(original.url);
  expect(await note(at('running'), 'running')).toEqual(['running']);

  symlinkSync(at('original'), at('link'));
  expect(await note(at('link'), 'linked')).toEqual(['first', 'linked']);
  renameSync(at('original'), at('moved'));
  expect(await note(at('moved'), 'moved')).toEqual(['first', 'linked', 'moved']);
  await expect(start(at('moved'))).rejects.toThrow('is in use by another Quorum Dojo');
  renameSync(at('moved'), at('original'));
  expect(await query(original.url, 'select from notes')).toHaveLength(3);
});

test('a command that fails beside a start that has not migrated yet says to wait', async () => {
  const dataDir = join(scratchFolder(), 'data');
  copyFolder(installed, dataDir);
  await start(dataDir);
  const command = withDatabase(readSettings({ DATA_DIR: dataDir }), (url) => query(url, 'select from "Account"'));
  await expect(command).rejects.toThrow('wait until the site has started');
});

test('a command refuses a copy whose link leads to the original’s running database', async () => {
  const folder = scratchFolder();
  const at = (name: string) => join(folder, name);
  copyFolder(installed, at('original'));
  renameSync(at('original/postgres'), at('elsewhere'));
  symlinkSync(at('elsewhere'), at('original/postgres'));
  copyFolder(at('original'), at('stopped'));
  await start(at('original'));
  copyFolder(at('original'), at('running'));
  for (const copy of ['stopped', 'running']) await expect(note(at(copy), copy)).rejects.toThrow('is a link');
  expect(await note(at('original'), 'first')).toEqual(['first']);
});

test('a command reaches PostgreSQL in a container, but not another server on a crashed one’s port', async () => {
  const dataDir = join(scratchFolder(), 'data');
  copyFolder(installed, dataDir);
  const { url } = await start(dataDir);
  // PostgreSQL rewrites the file just after it logs that it is ready, and takes no connection until it has.
  await query(url, 'select');
  const pidFile = join(dataDir, 'postgres/postmaster.pid');
  const real = readFileSync(pidFile, 'utf8');
  try {
    // A container numbers its processes by itself. PostgreSQL reads this file once a minute, and stops if it is wrong.
    rewrite(pidFile, (text) => text.replace(/^\d+/, String(2 ** 30)));
    expect(await note(dataDir, 'hidden')).toEqual(['hidden']);
    rewrite(pidFile, (text) => text.split('\n').with(2, '1000000000').join('\n'));
    await expect(note(dataDir, 'crashed')).rejects.toThrow('is in use');
  } finally {
    writeFileSync(pidFile, real);
  }
});
