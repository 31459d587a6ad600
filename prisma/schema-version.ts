/** How far a database, or a backup of one, has been migrated, compared with this version of the code. */
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { migrationNames } from './migration-files.ts';
import { queueVersionTable } from './queue/schema.ts';
import { queueVersion } from './queue/version.ts';

/**
 * An arbitrary constant. A migration or restore holds it exclusively. Backups share it, so that none sees half a
 * migration.
 */
export const migrationLock = 7_243_119;

/** As Prisma's engine creates it, so that Prisma's own tools can read it. */
export const migrationsTable = `
  create table _prisma_migrations (
    id varchar(36) primary key not null, checksum varchar(64) not null, finished_at timestamptz,
    migration_name varchar(255) not null, logs text, rolled_back_at timestamptz,
    started_at timestamptz not null default now(), applied_steps_count integer not null default 0)`;

export interface SchemaVersion {
  /** The names of the finished migrations, in order. */
  migrations: string[];
  /** pg-boss numbers its own schema; `null` before it is installed. */
  queue: number | null;
}

export const ownSchemaVersion = async (): Promise<SchemaVersion & { queue: number }> => ({
  migrations: await migrationNames(),
  queue: queueVersion,
});

/**
 * 0bcd02d5 left such a row for a migration that it had rolled back whole. Prisma's engine, which earlier releases used,
 * words its log otherwise.
 */
export const isRolledBack = `finished_at is null and coalesce(logs, '') like 'error: %'`;

/** `unfinished` names a migration that Prisma's engine may have applied in part. */
export async function readSchemaVersion(client: pg.Client): Promise<SchemaVersion & { unfinished?: string }> {
  const rows = await rowsIfThere<{ name: string; finished: boolean }>(
    client,
    'public._prisma_migrations',
    'migration_name as name, finished_at is not null as finished',
    `rolled_back_at is null and not (${isRolledBack})`,
  );
  const [boss] = await rowsIfThere<{ version: number }>(client, queueVersionTable, 'version', 'true');
  const unfinished = rows.find(({ finished }) => !finished)?.name;
  return {
    migrations: rows.flatMap(({ name, finished }) => (finished ? [name] : [])).sort(),
    queue: boss?.version ?? null,
    ...(unfinished !== undefined && { unfinished }),
  };
}

async function rowsIfThere<Row extends object>(client: pg.Client, table: string, columns: string, where: string) {
  const { rows } = await client.query<{ found: string | null }>('select to_regclass($1) as found', [table]);
  if (rows[0]!.found === null) return [];
  return (await client.query<Row>(`select ${columns} from ${table} where ${where}`)).rows;
}

/** What `found` has that `own` does not know, in words; `undefined` if it is as old or older. */
export function newerPart(found: SchemaVersion, own: SchemaVersion): string | undefined {
  const unknown = found.migrations.find((name) => !own.migrations.includes(name));
  if (unknown !== undefined) return `migration ${unknown}`;
  return (found.queue ?? 0) > (own.queue ?? 0) ? `version ${found.queue} of the job queue` : undefined;
}

/** Older code would write rows that the newer schema misreads, so it must not start. */
export async function refuseNewerDatabase(found: SchemaVersion): Promise<void> {
  const newer = newerPart(found, await ownSchemaVersion());
  if (newer !== undefined)
    throw new OperatorError(
      `a newer version of Quorum Dojo has migrated this database (it has ${newer}); run that version, or restore the backup from before its upgrade.`,
    );
}
