/**
 * Brings a database to prisma/migrations, as `prisma migrate deploy` does and with the same `_prisma_migrations`.
 *
 *     node prisma/migrate.ts               applies what is missing to DATABASE_URL
 *     node prisma/migrate.ts new NAME      writes a migration from what schema.prisma adds
 *     node prisma/migrate.ts check         exits 1 where schema.prisma and the migrations disagree
 */
import { readFile } from 'node:fs/promises';
import { OperatorError, runCommand } from '../ops/failure.ts';
import { readSettings } from '../ops/settings.ts';
import { beforeMigrating, type Precautions } from './before-migrating.ts';
import { withConnection } from './connect.ts';
import { withScratchPostgres } from './embedded.ts';
import { installQueues } from './install-queues.ts';
import { readMigrations, schemaFile, writeMigration } from './migration-files.ts';
import { differenceSql, noFilter, withSchemaEngine } from './schema-engine.ts';
import { migrationLock } from './schema-version.ts';

/**
 * Backs up if there is anything to lose, applies the missing migrations, installs the queues, and returns the names of what was applied.
 * Safe to call from many machines at once. `precautions` is `null` only for a database that was made a moment ago.
 */
export const applyMigrations = (databaseUrl: string, precautions: Precautions | null): Promise<string[]> =>
  withConnection(databaseUrl, async (lock) => {
    await lock.query('select pg_advisory_lock($1)', [migrationLock]);
    if (precautions) await beforeMigrating(lock, databaseUrl, precautions);
    const migrationsList = await readMigrations();
    const applied = await withSchemaEngine(databaseUrl, (engine) =>
      engine.applyMigrations({ migrationsList, filters: noFilter }),
    );
    await installQueues(databaseUrl);
    return applied.appliedMigrationNames;
  });

/** SQL that a schema, schema.prisma unless given, has and the migrations have not; `''` where they agree. Compared in a database made for the purpose. */
export const pendingSql = (given?: string): Promise<string> =>
  withScratchPostgres(async (databaseUrl) => {
    const migrations = await readMigrations();
    const schema = given ?? (await readFile(schemaFile, 'utf8'));
    return withSchemaEngine(databaseUrl, (engine) => differenceSql(engine, migrations, schema));
  });

/** Throws an OperatorError, which names neither user nor password, where the database cannot be reached. */
export const requireDatabase = (databaseUrl: string): Promise<void> => withConnection(databaseUrl, async () => {});

async function main(): Promise<void> {
  const [command, label] = process.argv.slice(2);
  switch (command) {
    case undefined: {
      const databaseUrl = process.env.DATABASE_URL;
      if (!databaseUrl)
        throw new OperatorError(
          'DATABASE_URL must be set to migrate a database; `npm start` migrates the built-in one.',
        );
      // Not all settings: migrating needs no AUTH_SECRET.
      const { backupDir } = readSettings({ DATA_DIR: process.env.DATA_DIR, BACKUP_DIR: process.env.BACKUP_DIR });
      const applied = await applyMigrations(databaseUrl, { backupDir, authSecret: null, log: console.log });
      console.log(applied.length > 0 ? `Applied ${applied.join(', ')}.` : 'No migrations to apply.');
      return;
    }
    case 'new': {
      if (!label) throw new OperatorError('give the migration a name: npm run db:migration -- NAME');
      const sql = await pendingSql();
      if (sql === '') console.log('schema.prisma and the migrations are in sync; nothing to write.');
      else
        console.log(
          `Wrote prisma/migrations/${await writeMigration(label, sql, new Date())}. Review it, and say what it does in prisma/migration-purposes.ts.`,
        );
      return;
    }
    case 'check': {
      const sql = await pendingSql();
      if (sql !== '')
        throw new OperatorError(
          `schema.prisma is ahead of prisma/migrations; run npm run db:migration -- NAME\n${sql}`,
        );
      return;
    }
    default:
      throw new OperatorError(`unknown command ${command}: use new or check, or omit it to apply migrations.`);
  }
}

if (import.meta.main) {
  await runCommand(main);
  process.exit(0); // The engine leaves a timer of ten seconds behind.
}
