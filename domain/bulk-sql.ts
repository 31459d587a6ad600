/** Cheaper ways to pass hundreds of values through Prisma, which converts each one several times over. */
import { Prisma } from '#prisma/generated/client.ts';

/** A client or a transaction. */
export type Reading = Prisma.TransactionClient;

/** Selects a timestamp as ms since 1970. `moment` is SQL, never input. */
export const ms = (moment: string): Prisma.Sql => Prisma.raw(`round(date_part('epoch', ${moment}) * 1000)`);

export const dateOf = (momentMs: number | null): Date | null => (momentMs === null ? null : new Date(momentMs));

/** A `uuid[]` as one parameter. */
export const uuids = (ids: readonly string[]): Prisma.Sql => Prisma.sql`${`{${ids.join()}}`}::uuid[]`;

/** A condition that narrows a query to some ids, or holds for all if there is no list. `column` is SQL, never input. */
export const isAmong = (column: string, ids: readonly string[] | undefined): Prisma.Sql =>
  ids ? Prisma.sql`${Prisma.raw(column)} = any(${uuids(ids)})` : Prisma.sql`true`;

/** A query's rows in its order, sent as one JSON text. Select timestamps with `ms`. */
export async function readBulk<Row>(reading: Reading, query: Prisma.Sql): Promise<Row[]> {
  const [{ text }] = await reading.$queryRaw<[{ text: string }]>`
    select to_json(array(select found from (${query}) as found))::text as text`;
  return JSON.parse(text) as Row[];
}
