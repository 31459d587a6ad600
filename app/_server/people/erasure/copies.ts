/** Finds the backups and set-aside databases on this machine that hold certain accounts. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { isDailyBackup } from '#contract/installation/backup-status.ts';
import { readRowIds } from '#prisma/backup/row-ids.ts';
import { withIdleTimeout } from '#prisma/idle-timeout.ts';
import { backupDirectory, dataDirectory, isDatabaseBuiltIn } from '#server/settings.ts';

/** We cannot look into an `unreadable` file or a `set-aside` database, so either may hold anyone. */
type Contents = { kind: 'backup' | 'unreadable' | 'set-aside'; accounts: string[] };

/** `goesAfter`: how many more daily backups push it out. Null if it stays until someone deletes it. */
export type Copy = Contents & { path: string; goesAfter: number | null };

/** An account, and the ids of its roster entries. */
type Sought = { id: string; invitations: readonly string[] };

/** One search at a time, so that a share that hangs takes only one of Node's four file threads. */
let searching: Promise<unknown> = Promise.resolve();

/** Null if that takes over two seconds. The search goes on, so that the next call has less to read. */
export function listCopies(people: readonly Sought[]): Promise<Copy[] | null> {
  const found = searching.then(() => search(people)).catch(() => null);
  searching = found;
  return withIdleTimeout(found, 2000, 'the backup folder does not answer').catch(() => null);
}

const within = (folder: string, name: string): string => join(/* turbopackIgnore: true */ folder, name);
const statOf = (path: string) => stat(/* turbopackIgnore: true */ path).catch(() => null);

async function search(people: readonly Sought[]): Promise<Copy[]> {
  const copies: Copy[] = [];
  const backups = within(backupDirectory(), '.');
  const data = within(dataDirectory(), '.');
  // An upgrade backs up into the second if it cannot write to the first.
  for (const folder of new Set([backups, within(data, 'backups'), data])) {
    const names = await readdir(/* turbopackIgnore: true */ folder).catch(({ code }: NodeJS.ErrnoException) => {
      if (code !== 'ENOENT')
        copies.push({ kind: 'unreadable', accounts: people.map(({ id }) => id), path: folder, goesAfter: null });
      return [];
    });
    for (const name of names.toSorted()) {
      if (folder === data && name === 'postgres' && isDatabaseBuiltIn()) continue;
      const path = within(folder, name);
      const contents = await contentsOf(path, people);
      if (contents?.accounts.length)
        copies.push({ ...contents, path, goesAfter: folder === backups ? goesAfter(name, names) : null });
    }
  }
  return copies;
}

function goesAfter(name: string, names: readonly string[]): number | null {
  const kept = Number(process.env['DAILY_BACKUPS'] ?? 7);
  if (!isDailyBackup(name) || kept === 0 || kept === Infinity) return null;
  return Math.max(1, kept - names.filter((other) => isDailyBackup(other) && other > name).length);
}

/** By a file's path, size and time: whether it holds each id that anyone has asked about. */
const answers = new Map<string, Map<string, boolean>>();
const filesMax = 5000;

async function contentsOf(path: string, people: readonly Sought[]): Promise<Contents | null> {
  const found = await statOf(path);
  const ids = people.map(({ id }) => id);
  if (found?.isDirectory() && (await statOf(within(path, 'PG_VERSION')))) return { kind: 'set-aside', accounts: ids };
  if (!found?.isFile()) return null;
  const key = `${path} ${found.size} ${found.mtimeMs}`;
  const holds = answers.get(key) ?? new Map<string, boolean>();
  if (answers.size >= filesMax) answers.clear();
  answers.set(key, holds);
  const lookUp = async (table: 'Account' | 'Invitation', wanted: string[]): Promise<void> => {
    if (wanted.every((id) => holds.has(id))) return;
    const held = await readRowIds(path, table);
    for (const id of wanted) holds.set(id, held.has(id));
  };
  try {
    await lookUp('Account', ids);
    // A roster names a person before they have an account. It lies behind all drafts, so we read on only if we must.
    await lookUp(
      'Invitation',
      people.flatMap(({ id, invitations }) => (holds.get(id) ? [] : invitations)),
    );
  } catch {
    return { kind: 'unreadable', accounts: ids };
  }
  const held = people.filter(({ id, invitations }) => [id, ...invitations].some((one) => holds.get(one)));
  return { kind: 'backup', accounts: held.map(({ id }) => id) };
}
