/**
 * Brings a database up to prisma/migrations, as `prisma migrate deploy` does and with the same `_prisma_migrations`.
 */
import { createHash, randomUUID } from 'node:crypto';
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { listTables } from '../backup/catalogue.ts';
import { reasonOf } from '../backup/reason.ts';
import { withConnection } from '../connect.ts';
import { migrationNames, readMigrationSql } from '../migration-files.ts';
import { migrationLock, migrationsTable, readSchemaVersion } from '../schema-version.ts';
import { beforeMigrating, type Precautions } from './before-migrating.ts';
import { installQueues } from './install-queues.ts';

/**
 * Backs up if there is anything to lose, applies the missing migrations, installs the queues, and returns the names of
 * what was applied. Safe to call from many machines at once. `precautions` is `null` only for a database that was made
 * a moment ago.
 */
export const applyMigrations = (databaseUrl: string, precautions: Precautions | null): Promise<string[]> =>
  withConnection(databaseUrl, async (lock) => {
    await lock.query('select pg_advisory_lock($1)', [migrationLock]);
    if (precautions) await beforeMigrating(lock, databaseUrl, precautions);
    await ensureMigrationsTable(lock);
    const { migrations: applied } = await readSchemaVersion(lock);
    const missing = (await migrationNames()).filter((name) => !applied.includes(name));
    for (const name of missing) await applyMigration(lock, name);
    const failed = await installQueues(databaseUrl, () => lock.query('select pg_advisory_unlock($1)', [migrationLock]));
    for (const step of failed)
      precautions?.log(`The job queue’s migration ${step} failed. The next start tries again.`);
    return missing;
  });

/** Tables without it belong to another program, which suggests a wrong DATABASE_URL. */
async function ensureMigrationsTable(client: pg.Client): Promise<void> {
  const tables = (await listTables(client)).filter(({ schema }) => schema === 'public').map(({ name }) => name);
  if (tables.includes('_prisma_migrations')) return;
  if (tables.length > 0)
    throw new OperatorError(
      `the database holds another program’s tables, such as ${tables[0]}; set DATABASE_URL to an empty database.`,
    );
  await client.query(migrationsTable);
}

/**
 * A migration and its row are one transaction, so the next start repeats one that was cut off. One that fails leaves an
 * unfinished row, as with Prisma, which stops later starts.
 */
async function applyMigration(client: pg.Client, name: string): Promise<void> {
  const sql = await readMigrationSql(name);
  const row = [randomUUID(), createHash('sha256').update(sql).digest('hex'), name];
  const insert =
    'insert into _prisma_migrations (id, checksum, migration_name, finished_at, applied_steps_count, logs)';
  try {
    await client.query('begin');
    await client.query(sql);
    await client.query(`${insert} values ($1, $2, $3, clock_timestamp(), 1, null)`, row);
    await client.query('commit');
  } catch (error) {
    await client
      .query('rollback')
      .then(() => client.query(`${insert} values ($1, $2, $3, null, 0, $4)`, [...row, String(error)]))
      .catch(() => {}); // The connection is lost, and the first error says why.
    throw new OperatorError(`migration ${name} failed: ${reasonOf(error)}.`);
  }
}
