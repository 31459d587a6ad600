/** Checks whether this site and its database have the same version. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { database } from '../database.ts';

export interface MigrationGap {
  /** Migrations that this site has and the database lacks, for example after an older database was swapped in. */
  missing: number;
  /** Migrations that the database has and this site lacks, because another machine was upgraded. */
  unknown: number;
}

/** Compares the folders in prisma/migrations with the migrations that the database has applied. */
export async function readMigrationGap(): Promise<MigrationGap> {
  // The site always runs from the root of its sources (ops/server/supervise.ts).
  const folder = join(/* turbopackIgnore: true */ process.cwd(), 'prisma/migrations');
  const entries = await readdir(folder, { withFileTypes: true });
  const ours = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  const rows = await database().$queryRaw<{ name: string }[]>`
    select migration_name as name from _prisma_migrations where finished_at is not null and rolled_back_at is null`;
  const applied = rows.map(({ name }) => name);
  return {
    missing: ours.filter((name) => !applied.includes(name)).length,
    unknown: applied.filter((name) => !ours.includes(name)).length,
  };
}
