/** The catalogue queries that a backup needs. */
import type pg from 'pg';
import { queueSchema, queueTables } from '../queue/schema.ts';
import { type Manifest, qualified, type Table } from './format.ts';

/** All our tables, then the queue's. Generated columns are left out, because the database derives them again. */
export async function listTables(client: pg.Client): Promise<Table[]> {
  const { rows } = await client.query<Table>(
    `select nspname as schema, relname as name,
      array(select attname::text from pg_attribute
        where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = '' order by attnum) as columns
    from pg_class c join pg_namespace n on n.oid = relnamespace
    where relkind in ('r', 'p') and not relispartition
      and (nspname = 'public' or nspname = $1 and relname = any($2::name[]))
      and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
    order by nspname desc, array_position($2::name[], relname), relname`,
    [queueSchema, queueTables],
  );
  return rows;
}

export async function listSequences(client: pg.Client): Promise<Manifest['sequences']> {
  const { rows } = await client.query<{ name: string; value: string }>(`
    select sequencename as name, last_value::text as value from pg_sequences
    where schemaname = 'public' and last_value is not null order by 1`);
  return rows;
}

/** Whether there is anything to lose. */
export async function holdsData(client: pg.Client): Promise<boolean> {
  for (const table of await listTables(client)) {
    if (table.schema !== 'public' || table.name === '_prisma_migrations') continue;
    if ((await client.query(`select from ${qualified(table)} limit 1`)).rowCount === 1) return true;
  }
  return false;
}
