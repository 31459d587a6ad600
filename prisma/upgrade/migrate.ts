/**
 * Brings a database up to prisma/migrations, as `prisma migrate deploy` does and with the same `_prisma_migrations`.
 */
import { readFile } from 'node:fs/promises';
import { beforeMigrating, type Precautions } from './before-migrating.ts';
import { withConnection } from '../connect.ts';
import { withScratchPostgres } from '../embedded/server.ts';
import { installQueues } from './install-queues.ts';
import { readMigrations, schemaFile } from '../migration-files.ts';
import { differenceSql, noFilter, withSchemaEngine } from './schema-engine.ts';
import { migrationLock } from '../schema-version.ts';

/**
 * Backs up if there is anything to lose, applies the missing migrations, installs the queues, and returns the names of
 * what was applied. Safe to call from many machines at once. `precautions` is `null` only for a database that was made
 * a moment ago.
 */
export const applyMigrations = (databaseUrl: string, precautions: Precautions | null): Promise<string[]> =>
  withConnection(databaseUrl, async (lock) => {
    await lock.query('select pg_advisory_lock($1)', [migrationLock]);
    if (precautions) await beforeMigrating(lock, databaseUrl, precautions);
    const migrationsList = await readMigrations();
    const applied = await withSchemaEngine(databaseUrl, (engine) =>
      engine.applyMigrations({ migrationsList, filters: noFilter }),
    );
    const failed = await installQueues(databaseUrl, () => lock.query('select pg_advisory_unlock($1)', [migrationLock]));
    for (const step of failed)
      precautions?.log(`The job queue’s migration ${step} failed. The next start tries again.`);
    return applied.appliedMigrationNames;
  });

/** The SQL that the migrations lack compared with schema.prisma. Empty if they agree. It uses a temporary database. */
export const pendingSql = (): Promise<string> =>
  withScratchPostgres(async (databaseUrl) => {
    const migrations = await readMigrations();
    const schema = await readFile(schemaFile, 'utf8');
    return withSchemaEngine(databaseUrl, (engine) => differenceSql(engine, migrations, schema));
  });

/** If the database is unreachable, throws an OperatorError that names neither user nor password. */
export const requireDatabase = (databaseUrl: string): Promise<void> => withConnection(databaseUrl, async () => {});
