/**
 * The commands for migrations.
 *
 *     node ops/commands/migrate.ts               applies missing migrations to DATABASE_URL
 *     node ops/commands/migrate.ts new NAME      writes a migration from the changes in schema.prisma
 *     node ops/commands/migrate.ts check         exits 1 if schema.prisma and the migrations disagree
 */
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { writeMigration } from '#prisma/migration-files.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { pendingSql } from '#prisma/upgrade/schema-engine.ts';
import { readSettings } from '../server/settings.ts';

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
          `Wrote prisma/migrations/${await writeMigration(label, sql, new Date())}. Review it, and say what it does in prisma/upgrade/migration-purposes.ts.`,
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
