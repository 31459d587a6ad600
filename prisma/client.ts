import { hash } from 'node:crypto';
import { PrismaPg } from '@prisma/adapter-pg';
import type pg from 'pg';
import { poolMs, poolOptions, poolSize } from './connection.ts';
import { Prisma, PrismaClient } from './generated/client.ts';
import { preferPlanned } from './prefer-planned.ts';
import { transactionMs, type Program } from './time-limits.ts';

type Statement = { text: string; values?: unknown[] };

export type Database = PrismaClient & {
  /**
   * As `$queryRaw`, on the same pool, but without Prisma's layers, which cost more CPU time than a small statement. It is
   * for those that a whole class causes. A `bigint` or `numeric` arrives as text, and errors are the driver's.
   */
  $select<Rows extends readonly unknown[]>(strings: TemplateStringsArray, ...values: unknown[]): Promise<Rows>;
  /** The same for a statement that is already written, and with the driver's whole result. */
  $send<Row extends object>(statement: Statement): Promise<pg.QueryResult<Row>>;
};

/** A long list of values gives a statement a text that may never come again. */
const preparedValuesMax = 60;

const names = new Map<string, string>();
const namesMax = 2000;

/**
 * PostgreSQL parses a named statement once per connection, and keeps it. An empty name keeps nothing. Idle connections
 * stay open for their statements' sake, and old ones are replaced so that these cannot pile up.
 */
function nameOf(text: string, values: readonly unknown[]): string {
  if (values.length > preparedValuesMax) return '';
  if (names.size > namesMax) names.clear();
  if (!names.has(text)) names.set(text, hash('sha1', text, 'base64url'));
  return names.get(text)!;
}
const lasting = { idleTimeoutMillis: 120_000, maxLifetimeSeconds: 1800 };

/**
 * Left to choose, PostgreSQL plans most saves anew, which takes longer than running them. A kept plan knows no values,
 * so leave a condition out instead of writing `$1 is null or …`. It also checks `= any($1)` element by element: unless
 * an index serves a long list, write `in (select unnest($1))`.
 *
 * A kept plan also outlives the size of its tables. The default cost is a spinning disk's, and would have it scan them.
 */
const planningOnce = 'set plan_cache_mode = force_generic_plan; set random_page_cost = 1.1';

/** Prisma makes a new pool each time that it connects. */
class Adapter extends PrismaPg {
  pool: pg.Pool | undefined;

  override async connect(): ReturnType<PrismaPg['connect']> {
    const connected = await super.connect();
    this.pool = connected.underlyingDriver();
    preferPlanned(this.pool);
    return connected;
  }
}

/** A client with its own pool of at most `max` connections, opened on first use. End it with `$disconnect()`. */
export function createPrisma(databaseUrl: string, program: Program = 'command', max = poolSize): Database {
  const prepares = program !== 'command';
  const options = { ...poolOptions(databaseUrl, program, prepares ? planningOnce : ''), max };
  const adapter = prepares
    ? new Adapter({ ...options, ...lasting }, { statementNameGenerator: ({ sql, args }) => nameOf(sql, args) })
    : new Adapter(options);
  // Prisma's own 2 s for a connection would refuse saves just when a whole class is at work, and its 5 s for a
  // transaction would fail a large one.
  const transactionOptions = { maxWait: poolMs, timeout: transactionMs[program] };
  // Outside production, the default format would capture a stack for every statement.
  const client = new PrismaClient({ adapter, transactionOptions, errorFormat: 'minimal' });

  async function $send<Row extends object>({ text, values = [] }: Statement): Promise<pg.QueryResult<Row>> {
    if (adapter.pool === undefined || adapter.pool.ending) await client.$connect();
    return adapter.pool!.query<Row>({ text, values, name: prepares ? nameOf(text, values) : '' });
  }
  const $select = async <Rows>(strings: TemplateStringsArray, ...parts: unknown[]): Promise<Rows> =>
    (await $send(Prisma.sql(strings, ...parts))).rows as Rows;
  return Object.assign(client, { $select, $send });
}
