/**
 * The erased ids outside the database: a folder with one file per id. Only the files' names count, so a crash cannot
 * leave half an entry, an editor cannot damage one, machines need no lock, and copying merges two ledgers.
 */
import { mkdir, open, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#prisma/backup/sync-folder.ts';

/** The ledger that belongs to a folder of backups, or to a data directory. */
export const ledgerIn = (folder: string): string => join(/* turbopackIgnore: true */ folder, 'erased-accounts');

const uuid = '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}';
/** `ACCOUNT`, or `ACCOUNT_INVITATION` for a roster entry that went with it. Copying may add to a name's end. */
const entryName = new RegExp(`^${uuid}(_${uuid})?`);

export const entriesOf = (id: string, invitations: readonly string[]): string[] =>
  invitations.map((invitation) => `${id}_${invitation}`);

export const invitationsIn = (entries: readonly string[], id: string): string[] =>
  entries.filter((entry) => entry.startsWith(`${id}_`)).map((entry) => entry.slice(id.length + 1));

const explanation = 'Quorum Dojo erased the account with this id. Keep this file, so that no restore brings it back.\n';

/** A missing ledger is empty. Throws if it cannot be read. */
export async function readLedger(ledger: string): Promise<string[]> {
  const names = await readdir(/* turbopackIgnore: true */ ledger).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return [];
    throw error;
  });
  return names.flatMap((name) => entryName.exec(name.toLowerCase())?.[0] ?? []);
}

/** Returns once the ids are on the disk. If it throws, the id that failed is not in the ledger. */
export async function addToLedger(ledger: string, ids: readonly string[]): Promise<void> {
  for (const id of new Set(ids).difference(new Set(await readLedger(ledger)))) {
    await mkdir(ledger, { recursive: true, mode: 0o700 });
    const file = join(/* turbopackIgnore: true */ ledger, id);
    const handle = await open(/* turbopackIgnore: true */ file, 'w', 0o600);
    try {
      await handle.writeFile(explanation);
      await handle.sync();
      for (const folder of [ledger, dirname(ledger)]) await syncFolder(folder);
    } catch (error) {
      await rm(file, { force: true });
      throw error;
    } finally {
      await handle.close();
    }
  }
}
