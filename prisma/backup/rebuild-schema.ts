/**
 * Makes the schema of a backup's time, inside the restore's transaction. All SQL is ours: a backup holds only names and
 * rows.
 */
import type pg from 'pg';
import { readMigrationSql } from '../migration-files.ts';
import { constructingQueue } from '../queue/construction.ts';
import { migrationsTable } from '../schema-version.ts';
import { listTables } from './catalogue.ts';
import { type Manifest, qualified, quoted } from './format.ts';

export interface RebuiltSchema {
  /** Tables and columns in the backup that no migration makes. They come back as text, so that nothing is lost. */
  foreign: string[];
  /** To run once the rows are in. */
  finish: string[];
}

/** Leaves every table empty, and ours without foreign keys, so that they can be filled in any order. */
export async function rebuildSchema(client: pg.Client, manifest: Manifest): Promise<RebuiltSchema> {
  await client.query(migrationsTable);
  for (const name of manifest.migrations) await client.query(await readMigrationSql(name));
  await client.query(constructingQueue(manifest.queue ?? undefined));
  const made = await listTables(client);
  await client.query(
    `truncate ${made
      .filter(({ schema }) => schema === 'public')
      .map(qualified)
      .join(', ')}`,
  );

  const rebuilt: RebuiltSchema = { foreign: [], finish: await dropForeignKeys(client) };
  for (const table of manifest.tables) {
    const known = made.find((other) => qualified(other) === qualified(table));
    if (!known) {
      await client.query(`create table ${qualified(table)} ()`);
      rebuilt.foreign.push(table.name);
    }
    for (const column of table.columns.filter((name) => !known?.columns.includes(name))) {
      await client.query(`alter table ${qualified(table)} add column ${quoted(column)} text`);
      if (known) rebuilt.foreign.push(`${table.name}.${column}`);
    }
  }
  return rebuilt;
}

/** Returns the statements that add them again, which also checks every row against them. */
async function dropForeignKeys(client: pg.Client): Promise<string[]> {
  const { rows } = await client.query<{ drop: string; add: string }>(`
    select format('alter table %s drop constraint %I', conrelid::regclass, conname) as drop,
      format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as add
    from pg_constraint where contype = 'f' and connamespace = 'public'::regnamespace order by oid`);
  for (const { drop } of rows) await client.query(drop);
  return rows.map(({ add }) => add);
}
