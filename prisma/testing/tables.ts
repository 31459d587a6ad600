/** Looks at whole databases, by plain SELECT and not by the code that makes backups. */
import { join } from 'node:path';
import { withConnection } from '../connect.ts';
import { queueSchema, queueVersionTable } from '../queue/schema.ts';

/** See released/README.md. */
export const releasedFile = (name: string): string => join(import.meta.dirname, 'released', name);
/** Oldest first. */
export const releases = ['db15bef', '418128f', '0bcd02d5', '92a27e30', '987528bb4'];
export const backupOfRelease = (release: string): string => releasedFile(`${release}.dojo.gz`);
export const releasedBackup = backupOfRelease('db15bef');

export const query = <Row extends object>(databaseUrl: string, sql: string): Promise<Row[]> =>
  withConnection(databaseUrl, async (client) => (await client.query<Row>(sql)).rows);

/** Every row of every table of ours and of the job queue, generated columns included. */
export const allRows = (databaseUrl: string): Promise<Record<string, string[]>> =>
  withConnection(databaseUrl, async (client) => {
    const tables = await client.query<{ name: string }>(`
      select format('%I.%I', schemaname, tablename) as name from pg_tables
      where schemaname = 'public' or schemaname = '${queueSchema}' and tablename in ('job', 'queue', 'version')`);
    const found: Record<string, string[]> = {};
    for (const { name } of tables.rows) {
      const rows = name === queueVersionTable ? `(select version from ${name})` : name;
      const result = await client.query<{ row: string }>(`select t::text as row from ${rows} t`);
      found[name] = result.rows.map(({ row }) => row).sort();
    }
    return found;
  });

/** Columns, constraints and indexes. */
export const definitions = (databaseUrl: string): Promise<object[]> =>
  query(
    databaseUrl,
    `select concat_ws(' ', table_name, column_name, udt_name, character_maximum_length, is_nullable, column_default, generation_expression)
      from information_schema.columns where table_schema = 'public' or table_name in ('job', 'queue')
    union all select concat_ws(' ', conrelid::regclass, conname, pg_get_constraintdef(oid)) from pg_constraint
      where connamespace = 'public'::regnamespace
    union all select indexdef from pg_indexes where schemaname = 'public' or tablename = 'job_common'
    order by 1`,
  );
