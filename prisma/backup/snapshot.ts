/** The text of a backup, read from a database that may be in use. */
import type pg from 'pg';
import { to as copyTo } from 'pg-copy-streams';
import { OperatorError } from '#contract/command/failure.ts';
import { migrationLock, readSchemaVersion } from '../schema-version.ts';
import { listSequences, listTables } from './catalogue.ts';
import { beginChecksum, columnList, copySettings, endOfTable, headOf, type Manifest, qualified } from './format.ts';

/** Makes two readings of a table return its rows in the same order. */
const fixedOrder = `
  set local synchronize_seqscans = off; set local max_parallel_workers_per_gather = 0;
  set local enable_indexonlyscan = off`;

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
  await client.query(`begin isolation level repeatable read read only; ${copySettings}; ${fixedOrder}`);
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
  // Older versions refuse any text after the last table, so the checksum comes first and the tables are read twice.
  const checksum = beginChecksum(headOf(manifest));
  for await (const chunk of tablesText(client, manifest)) checksum.update(chunk);
  yield Buffer.from(headOf({ ...manifest, sha256: checksum.digest('hex') }));
  yield* tablesText(client, manifest);
}

async function* tablesText(client: pg.Client, { tables }: Manifest): AsyncGenerator<Buffer> {
  for (const table of tables) {
    const copy = client.query(copyTo(`copy (select ${columnList(table)} from ${qualified(table)}) to stdout`));
    // The stream may fail again when its connection is cut, after its reader has gone.
    yield* copy.on('error', () => {});
    yield endOfTable;
  }
}
