import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { MigrationList } from '@prisma/schema-engine-wasm';

export const schemaFile = join(import.meta.dirname, 'schema.prisma');
const folder = join(import.meta.dirname, 'migrations');

/** In order: each begins with a time stamp. */
export async function migrationNames(): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : [])).sort();
}

export const readMigrationSql = (name: string): Promise<string> =>
  readFile(join(folder, name, 'migration.sql'), 'utf8');

/** The migrations as Prisma's engine takes them. */
export async function readMigrations(): Promise<MigrationList> {
  const names = await migrationNames();
  return {
    baseDir: folder,
    lockfile: { path: './migration_lock.toml', content: 'provider = "postgresql"\n' },
    shadowDbInitScript: '',
    migrationDirectories: await Promise.all(
      names.map(async (name) => ({
        path: name,
        migrationFile: {
          path: 'migration.sql',
          content: { tag: 'ok' as const, value: await readMigrationSql(name) },
        },
      })),
    ),
  };
}

/** Writes a new migration and returns its name. `now` stamps it; `label` is put into snake case. */
export async function writeMigration(label: string, sql: string, now: Date): Promise<string> {
  const stamp = now.toISOString().replace(/\D/g, '').slice(0, 14);
  const name = `${stamp}_${label.toLowerCase().replace(/[^a-z0-9]+/g, '_')}`;
  await mkdir(join(folder, name), { recursive: true });
  await writeFile(join(folder, name, 'migration.sql'), `${sql}\n`);
  return name;
}
