/** Counts a try as part of another statement, in the row that `createLimiter` keeps for the same limit and key. */
import { Prisma } from '#prisma/generated/client.ts';

export type Limit = readonly [name: string, tries: number, seconds: number];

/**
 * Counts one try if the relation `given` has a row, and returns a row if it did. Beyond the limit it counts and returns
 * nothing, and the limiter can say how long to wait.
 */
export function countingTry([name, tries, seconds]: Limit, key: string, given: Prisma.Sql): Prisma.Sql {
  const at = Date.now();
  const isOver = Prisma.sql`counter.expire <= ${at}::bigint`;
  return Prisma.sql`
    insert into "RateLimit" as counter (key, points, expire)
    select ${`${name}:${key}`}::text, 1, ${at + seconds * 1000}::bigint from ${given}
    on conflict (key) do update set
      points = case when ${isOver} then 1 else counter.points + 1 end,
      expire = case when ${isOver} then excluded.expire else counter.expire end
    where ${isOver} or counter.points < ${tries}::int
    returning true`;
}
