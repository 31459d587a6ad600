/**
 * Brings a database up to prisma/migrations, as `prisma migrate deploy` does and with the same `_prisma_migrations`.
 */
import { createHash, randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { counted } from '#contract/text/counted.ts';
import { listTables } from '../backup/catalogue.ts';
import { reasonOf } from '../backup/reason.ts';
import { withConnection } from '../connect.ts';
import { migrationNames, readMigrationSql } from '../migration-files.ts';
import { isRolledBack, migrationLock, migrationsTable, readSchemaVersion } from '../schema-version.ts';
import { stallMs } from '../time-limits.ts';
import { beforeMigrating } from './before-migrating.ts';
import { installQueues } from './install-queues.ts';
import { requireDecision, type TimesChoice, timesMigration } from './times/gate.ts';
import { mendTimes } from './times/mend.ts';
import type { Shift } from './times/survey.ts';
import { setAside, type Precautions } from './upgrade-backup.ts';

/**
 * Backs up if there is anything to lose, applies the missing migrations, installs the queues, and returns the names of
 * what was applied. Safe to call from many machines at once. `precautions` is `null` only for a database that was made
 * a moment ago.
 */
export const applyMigrations = (
  databaseUrl: string,
  precautions: Precautions | null,
  times: TimesChoice = { kind: 'undecided' },
): Promise<string[]> =>
  withConnection(databaseUrl, async (lock) => {
    await lock.query('select pg_advisory_lock($1)', [migrationLock]);
    const shift = await requireDecision(lock, times);
    const backup = precautions && (await beforeMigrating(lock, databaseUrl, precautions));
    await ensureMigrationsTable(lock);
    const before = await readSchemaVersion(lock);
    const missing = (await migrationNames()).filter((name) => !before.migrations.includes(name));
    try {
      for (const name of missing) {
        if (name === timesMigration && shift !== null) await applyMending(lock, shift, precautions);
        else await applyMigration(lock, name);
      }
      const unlock = () => lock.query('select pg_advisory_unlock($1)', [migrationLock]);
      for (const step of await installQueues(databaseUrl, unlock))
        precautions?.log(`The job queue’s migration ${step} failed. The next start tries again.`);
      return missing;
    } catch (error) {
      // Without an answer, the last commit may have gone through.
      const after = await readSchemaVersion(lock).catch(() => null);
      if (backup !== null && isDeepStrictEqual(before, after)) await setAside(backup, precautions!);
      throw error;
    }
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

async function applyMending(client: pg.Client, shift: Shift, precautions: Precautions | null): Promise<void> {
  let rows = 0;
  await applyMigration(client, timesMigration, async () => {
    rows = await mendTimes(client, shift);
  });
  precautions?.log(`Mended ${counted(rows, 'row')} whose times were shifted by ${shift.zone}.`);
}

/** A migration and its row are one transaction, so the next start repeats one that failed or was cut off. */
async function applyMigration(client: pg.Client, name: string, alsoDo?: () => Promise<void>): Promise<void> {
  const sql = await readMigrationSql(name);
  try {
    // A migration locks whole tables, which other machines' sites may be using.
    await client.query(`begin; set local idle_in_transaction_session_timeout = ${stallMs}`);
    await client.query(sql);
    await alsoDo?.();
    await client.query(`delete from _prisma_migrations where migration_name = $1 and ${isRolledBack}`, [name]);
    await client.query(
      `insert into _prisma_migrations (id, checksum, migration_name, finished_at, applied_steps_count)
      values ($1, $2, $3, clock_timestamp(), 1)`,
      [randomUUID(), createHash('sha256').update(sql).digest('hex'), name],
    );
    await client.query('commit');
  } catch (error) {
    await client.query('rollback').catch(() => {}); // The connection is lost, and the first error says why.
    throw new OperatorError(
      `migration ${name} failed: ${reasonOf(error)}. It was rolled back, and the next start tries it again.`,
    );
  }
}
