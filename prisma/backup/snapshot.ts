/** The text of a backup, read from a database that may be in use. */
import type pg from 'pg';
import { to as copyTo } from 'pg-copy-streams';
import { OperatorError } from '../../contract/command/failure.ts';
import { migrationLock, readSchemaVersion } from '../schema-version.ts';
import { listSequences, listTables } from './catalogue.ts';
import { columnList, copySettings, endOfTable, format, formatPrefix, type Manifest, qualified } from './format.ts';

/**
 * All tables come from one read-only snapshot, so the backup shows one moment and blocks no writer. The caller ends the
 * connection, which ends the transaction. `locked`: the caller holds the migration lock on another connection.
 */
export async function* snapshotText(
  client: pg.Client,
  { authSecret, now, locked }: { authSecret: string | null; now: Date; locked: boolean },
): AsyncGenerator<Buffer> {
  // Before the transaction, whose first statement fixes the snapshot.
  if (!locked) await client.query('select pg_advisory_lock_shared($1)', [migrationLock]);
  await client.query(`begin isolation level repeatable read read only; ${copySettings}`);
  const { migrations, queue } = await readSchemaVersion(client);
  if (migrations.length === 0)
    throw new OperatorError('the database holds no Quorum Dojo data, so there is nothing to back up.');
  const { rows } = await client.query<{ server_version: string }>('show server_version');
  const manifest: Manifest = {
    madeAt: now.toISOString(),
    postgres: rows[0]!.server_version,
    migrations,
    queue,
    authSecret,
    tables: await listTables(client),
    sequences: await listSequences(client),
  };
  yield Buffer.from(`${formatPrefix}${format}\n${JSON.stringify(manifest)}\n`);
  for (const table of manifest.tables) {
    const copy = client.query(copyTo(`copy (select ${columnList(table)} from ${qualified(table)}) to stdout`));
    // The stream may fail again when its connection is cut, after its reader has gone.
    yield* copy.on('error', () => {});
    yield endOfTable;
  }
}
