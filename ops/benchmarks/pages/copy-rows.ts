/** Gives another version's empty database the same class, as far as its schema can hold it. */
import type { Database } from '#prisma/client.ts';

/** A running site writes these itself. */
const ownTables = [
  '_prisma_migrations',
  'Worker',
  'Secret',
  'SetUpLink',
  'AddedLanguage',
  'JudgingClock',
  'JudgingGroup',
  'RateLimit',
];
const rowsAtOnce = 1000;

export async function copyRows(from: Database, to: Database): Promise<void> {
  // A table comes after those that its foreign keys lead to.
  const tables = await to.$queryRaw<{ name: string; columns: string }[]>`
    with recursive chain (child, length) as (
      select conrelid, 1 from pg_constraint where contype = 'f' and connamespace = 'public'::regnamespace
      union select conrelid, length + 1 from pg_constraint join chain on confrelid = child and conrelid <> child
    )
    select quote_ident(table_name) as name, string_agg(quote_ident(column_name), ', ') as columns
    from information_schema.columns
    where table_schema = 'public' and is_generated = 'NEVER' and table_name <> all(${ownTables}::text[])
    group by table_name
    order by (select max(length) from chain where child = to_regclass(quote_ident(table_name))) nulls first`;
  for (const table of tables) await copyTable(from, to, table);
  await to.$executeRaw`vacuum analyze`;
}

const copyTable = (from: Database, to: Database, { name, columns }: { name: string; columns: string }): Promise<void> =>
  from.$transaction(async (reading) => {
    // The transaction is idle while the other database inserts.
    await reading.$executeRaw`set local idle_in_transaction_session_timeout = 0`;
    await reading.$executeRawUnsafe(`declare copied cursor for select to_json(own)::text as row from ${name} own`);
    for (;;) {
      const rows = await reading.$queryRawUnsafe<{ row: string }[]>(`fetch ${rowsAtOnce} from copied`);
      if (rows.length === 0) return;
      // Prisma would keep each statement with its values, which fills the heap.
      await to.$send({
        text: `insert into ${name} (${columns}) select ${columns} from json_populate_recordset(null::${name}, $1::text::json)`,
        values: [`[${rows.map(({ row }) => row).join()}]`],
      });
    }
  });
