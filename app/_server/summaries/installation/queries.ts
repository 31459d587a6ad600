/** The installation's status, for its operator. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { database } from '#server/database.ts';
import { isDatabaseBuiltIn } from '#server/settings.ts';

const wallSchema = z.object({ name: z.string(), holds: z.boolean(), note: z.string() });
export type Wall = z.infer<typeof wallSchema>;

export type InstallationStatus = {
  /** `migrations` is the number applied. */
  database: { version: string; builtIn: boolean; migrations: number };
  /** The workers seen in the last 15 seconds, longest running first. A live worker reports every 3 seconds. */
  workers: { id: string; seenAt: Date; warm: boolean; walls: Wall[]; languages: string[]; cpuShare: number | null }[];
};

type WorkerRow = {
  id: string;
  seenAt: Date;
  warm: boolean;
  walls: unknown;
  languages: string[];
  cpuShare: number | null;
};

/** Reads the database's version and the live workers. Checks no policy. */
export async function installationStatus(): Promise<InstallationStatus> {
  const [versions, migrations, workers] = await Promise.all([
    database().$queryRaw<{ server_version: string }[]>`show server_version`,
    database().$queryRaw<{ count: number }[]>`
      select count(*)::int as count from _prisma_migrations where finished_at is not null and rolled_back_at is null`,
    database().$queryRaw<WorkerRow[]>`
      select id, "seenAt", warm, walls, languages, "cpuShare" from "Worker"
      where "seenAt" > now() - interval '15 seconds' order by "startedAt", id`,
  ]);
  return {
    database: {
      version: versions[0]?.server_version ?? 'unknown',
      builtIn: isDatabaseBuiltIn(),
      migrations: migrations[0]?.count ?? 0,
    },
    workers: workers.map((worker) => ({ ...worker, walls: wallSchema.array().catch([]).parse(worker.walls) })),
  };
}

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
