/** Gives another version's empty database the same class, as far as its schema can hold it. */
import type { PrismaClient } from '#prisma/generated/client.ts';

/** A running site writes these itself. */
const ownTables = ['_prisma_migrations', 'Worker', 'Secret', 'SetUpLink', 'AddedLanguage', 'RateLimit'];
const rowsAtOnce = 1000;
const unhurried = { timeout: 20 * 60_000 };

export async function copyRows(from: PrismaClient, to: PrismaClient): Promise<void> {
  const tables = await to.$queryRaw<{ name: string; columns: string }[]>`
    select quote_ident(table_name) as name, string_agg(quote_ident(column_name), ', ') as columns
    from information_schema.columns
    where table_schema = 'public' and is_generated = 'NEVER' and table_name <> all(${ownTables}::text[])
    group by table_name`;
  for (const table of tables) await copyTable(from, to, table);
  await to.$executeRaw`vacuum analyze`;
}

const copyTable = (
  from: PrismaClient,
  to: PrismaClient,
  { name, columns }: { name: string; columns: string },
): Promise<void> =>
  from.$transaction(async (reading) => {
    await reading.$executeRawUnsafe(`declare copied cursor for select to_json(own)::text as row from ${name} own`);
    for (;;) {
      const rows = await reading.$queryRawUnsafe<{ row: string }[]>(`fetch ${rowsAtOnce} from copied`);
      if (rows.length === 0) return;
      await to.$transaction(async (writing) => {
        // This skips the foreign keys, so the tables can come in any order.
        await writing.$executeRaw`set local session_replication_role = replica`;
        await writing.$executeRawUnsafe(
          `insert into ${name} (${columns}) select ${columns} from json_populate_recordset(null::${name}, $1::text::json)`,
          `[${rows.map(({ row }) => row).join()}]`,
        );
      }, unhurried);
    }
  }, unhurried);
