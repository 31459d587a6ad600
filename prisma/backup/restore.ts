/**
 * Fills an empty database from a backup, in one transaction. It does not migrate: the next start does, so that one can
 * also go back.
 */
import { pipeline } from 'node:stream/promises';
import type pg from 'pg';
import { from as copyFrom } from 'pg-copy-streams';
import { OperatorError } from '#contract/command/failure.ts';
import { withConnection } from '../connect.ts';
import { migrationLock, newerPart, ownSchemaVersion } from '../schema-version.ts';
import { listTables } from './catalogue.ts';
import { columnList, copySettings, type Manifest, qualified } from './format.ts';
import { openBackup } from './read.ts';
import { reasonOf } from './reason.ts';
import { rebuildSchema } from './rebuild-schema.ts';

export async function refuseNewerBackup(file: string, manifest: Manifest): Promise<void> {
  const newer = newerPart(manifest, await ownSchemaVersion());
  if (newer !== undefined)
    throw new OperatorError(
      `${file} is intact, but a newer version of Quorum Dojo made it (it has ${newer}); use that version or a later one.`,
    );
}

/** Runs in the restore's transaction, once all rows are in. If it throws, nothing is restored. */
export type LastStep = (client: pg.Client) => Promise<void>;

/**
 * The caller has verified the file. Returns the tables and columns that no migration makes, which come back as text.
 */
export async function restoreBackup(
  databaseUrl: string,
  file: string,
  signal?: AbortSignal,
  lastStep?: LastStep,
): Promise<string[]> {
  const restore = async (client: pg.Client): Promise<string[]> => {
    using backup = await openBackup(file, signal);
    const { manifest, reader } = backup;
    await refuseNewerBackup(file, manifest);
    await client.query(`begin isolation level read committed; ${copySettings}`);
    // A site that starts meanwhile waits, and then finds everything.
    await client.query('select pg_advisory_xact_lock($1)', [migrationLock]);
    await requireEmpty(client, databaseUrl);
    const { foreign, finish } = await rebuildSchema(client, manifest);
    // A table cannot be altered while checks on it are deferred, as pg-boss' are.
    await client.query('set constraints all immediate');
    for (const table of manifest.tables) {
      const copy = client.query(copyFrom(`copy ${qualified(table)} (${columnList(table)}) from stdin`));
      await pipeline(reader.tableRows(), copy);
    }
    await reader.requireEnd();
    for (const statement of finish) await client.query(statement);
    for (const { name, value } of manifest.sequences)
      await client.query('select setval(to_regclass($1), $2)', [qualified({ schema: 'public', name }), value]);
    // Mail that was waiting has probably gone out since the backup.
    if (manifest.tables.some(({ name }) => name === 'Mail'))
      await client.query(`
        update "Mail" set state = 'failed', problem = 'It was waiting in a restored backup, and may have been sent.'
        where state = 'waiting'`);
    // The platform has newer grades, and a trial copy must send it none at all.
    if (manifest.tables.some(({ name }) => name === 'PlatformCourse'))
      await client.query(`update "PlatformCourse" set "dueAt" = null, problem =
        'A restore has paused sending. An instructor must check the grades, then press Resume.'`);
    // Without statistics, the first pages after a restore would get poor plans.
    await client.query(`analyze ${manifest.tables.map(qualified).join(', ')}`);
    await lastStep?.(client);
    await client.query('commit');
    return foreign;
  };
  try {
    return await withConnection(databaseUrl, restore, signal);
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof OperatorError) throw error;
    throw new OperatorError(`cannot restore ${file}: ${reasonOf(error)}. Nothing was restored.`);
  }
}

async function requireEmpty(client: pg.Client, databaseUrl: string): Promise<void> {
  const [table] = await listTables(client);
  if (table === undefined) return;
  const { host, pathname } = new URL(databaseUrl);
  throw new OperatorError(
    `the database at ${host}${pathname} is not empty (it has the table ${table.name}); create a new database, and set DATABASE_URL to it.`,
  );
}
