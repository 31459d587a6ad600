/**
 * Reads each learner's rows without transferring those that this process already has. PostgreSQL runs the whole query
 * every time, hashes each learner's rows, and returns them only if the hash is not the one that we sent. So the answer
 * is never stale, and an unchanged learner keeps the same array, by which `remembered` knows its earlier results.
 */
import type { Prisma } from '../../../prisma/generated/client.ts';
import { database } from '../database.ts';
import { uuids } from './bulk-sql.ts';

interface Held<Row> {
  hash: string;
  rows: readonly Row[];
}

interface Changed {
  id: string;
  hash: string;
  /** JSON. Null if the learner has no rows. */
  rows: string | null;
}

/** A learner takes about 20 kB over all readers. */
const learnersMax = 4000;

/** `query` selects an "accountId" among its columns, for the account ids in a `uuid[]`. Each list is in no particular order. */
export function rowsByLearner<Row>(query: (ids: Prisma.Sql) => Prisma.Sql) {
  const held = new Map<string, Held<Row>>();
  return async (ids: readonly string[]): Promise<Map<string, readonly Row[]>> => {
    // Another request may replace an entry while this one waits.
    const own = new Map(ids.map((id) => [id, held.get(id)]));
    const [asked, hashes] = [uuids([...own.keys()]), [...own.values()].map((one) => one?.hash ?? 'unknown')];
    const changed = await database().$queryRaw<Changed[]>`
      with found as materialized (${query(asked)}),
      hashed as (
        select "accountId" as id, sum(hashtextextended(hash_record_extended(found, 0)::text, 0))::text as hash
        from found group by 1),
      changed as (
        select id, coalesce(hash, 'none') as hash
        from unnest(${asked}, string_to_array(${hashes.join()}, ',')) as known (id, held) left join hashed using (id)
        where coalesce(hash, 'none') <> held)
      select changed.id, hash, (json_agg(found) filter (where "accountId" is not null))::text as rows
      from changed left join found on "accountId" = changed.id group by 1, 2`;
    if (held.size > learnersMax) held.clear();
    for (const { id, hash, rows } of changed) {
      const entry = { hash, rows: JSON.parse(rows ?? '[]') as Row[] };
      own.set(id, entry);
      held.set(id, entry);
    }
    return new Map([...own].map(([id, entry]) => [id, entry!.rows]));
  };
}
