/**
 * Counts tries in PostgreSQL, so that all site processes share the counts and a restart keeps them. Only a local
 * limiter counts in memory.
 */
import {
  RateLimiterMemory,
  RateLimiterPostgres,
  RateLimiterRes,
  type RateLimiterAbstract,
} from 'rate-limiter-flexible';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';

export type Taken =
  /** `left` is how many tries remain until the count resets, `resetsInMs` from now. */
  { kind: 'taken'; left: number; resetsInMs: number } | { kind: 'exceeded'; retryInMs: number };

export interface Limiter {
  /** Counts one try, atomically. */
  take(key: string): Promise<Taken>;
  /** Whether the next try would exceed the limit. It counts nothing. */
  isUsedUp(key: string): Promise<boolean>;
  /** Refunds a try that turned out not to count. */
  giveBack(key: string): Promise<void>;
  /** Resets the key's count. */
  forget(key: string): Promise<void>;
}

/** Implements the one node-postgres method that RateLimiterPostgres calls, on the site's own pool. */
const pool = { query: (statement: Prisma.Sql) => database().$send(statement) };

/**
 * Allows `tries` per window of `seconds`, which starts at the first try. It does not touch the database before then.
 */
export const createLimiter = (name: string, tries: number, seconds: number): Limiter =>
  limiterOf(
    () =>
      new RateLimiterPostgres({
        storeClient: pool,
        storeType: 'pool',
        tableName: 'RateLimit',
        tableCreated: true,
        // A worker sweeps the table, also for the statements that count by themselves.
        clearExpiredByTimeout: false,
        keyPrefix: name,
        points: tries,
        duration: seconds,
      }),
  );

/**
 * Like `createLimiter`, but each site process counts in memory and a restart resets it. Use it for requests so frequent
 * that counting in the database would cost as much as serving them.
 */
export const createLocalLimiter = (name: string, tries: number, seconds: number): Limiter =>
  limiterOf(() => new RateLimiterMemory({ keyPrefix: name, points: tries, duration: seconds }));

function limiterOf(open: () => RateLimiterAbstract): Limiter {
  let counter: RateLimiterAbstract | undefined;
  const opened = (): RateLimiterAbstract => (counter ??= open());
  return {
    async take(key) {
      try {
        const { remainingPoints, msBeforeNext } = await opened().consume(key);
        return { kind: 'taken', left: remainingPoints, resetsInMs: msBeforeNext };
      } catch (rejection) {
        if (rejection instanceof RateLimiterRes) return { kind: 'exceeded', retryInMs: rejection.msBeforeNext };
        throw rejection;
      }
    },
    async isUsedUp(key) {
      const count = await opened().get(key);
      return count !== null && count.remainingPoints === 0;
    },
    async giveBack(key) {
      await opened().reward(key);
    },
    async forget(key) {
      await opened().delete(key);
    },
  };
}

export type Limit = readonly [name: string, tries: number, seconds: number];

/** The key of a count's row in "RateLimit". */
export const rowKey = ([name]: Limit, key: string): string => `${name}:${key}`;

/**
 * Counts a try as part of another statement, in `createLimiter`'s row, if the relation `given` has a row. Returns that
 * row if it counted. Beyond the limit it counts and returns nothing, and `waitMsFor` can say how long to wait.
 */
export function countingTry(limit: Limit, key: string, given: Prisma.Sql): Prisma.Sql {
  const [, tries, seconds] = limit;
  const at = Date.now();
  const isOver = Prisma.sql`counter.expire <= ${at}::bigint`;
  return Prisma.sql`
    insert into "RateLimit" as counter (key, points, expire)
    select ${rowKey(limit, key)}::text, 1, ${at + seconds * 1000}::bigint from ${given}
    on conflict (key) do update set
      points = case when ${isOver} then 1 else counter.points + 1 end,
      expire = case when ${isOver} then excluded.expire else counter.expire end
    where ${isOver} or counter.points < ${tries}::int
    returning points, expire`;
}

/** An expression for how long a key must wait. It is null while tries are left. */
export function waitMsFor(limit: Limit, key: string): Prisma.Sql {
  const [, tries] = limit;
  const leftMs = Prisma.sql`expire - ${Date.now()}::bigint`;
  return Prisma.sql`(
    select (${leftMs})::float8 from "RateLimit" where key = ${rowKey(limit, key)} and points >= ${tries}::int and ${leftMs} > 0)`;
}
