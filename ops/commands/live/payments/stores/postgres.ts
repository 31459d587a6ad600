/** The contract's `IdempotencyStore` on PostgreSQL: each call is one statement. */
import pg from 'pg';
import { Unreadable } from '#content/families/payments/world/arguments.ts';
import { readRecord, type TableCall } from '#content/katas/idempotent-payments/world/arguments.ts';
import { table } from '#content/katas/idempotent-payments/world/table.ts';
import type { RealStore } from './real-store.ts';

/** Times come from the handlers' clock, so a skip needs no statement. */
const sql = {
  empty: `drop table if exists records;
    create table records (key bytea primary key, fields jsonb not null, expires_at float8 not null)`,
  insert: `insert into records values ($1, $3, $4) on conflict (key)
    do update set fields = excluded.fields, expires_at = excluded.expires_at where records.expires_at <= $2`,
  get: 'select fields from records where key = $1 and expires_at > $2',
  update: `update records set fields = fields || $3
    where key = $1 and expires_at > $2 and ($4::float8 is null or (fields ->> 'createdAt')::float8 = $4)`,
  delete: 'delete from records where key = $1 and expires_at > $2',
};

/** Each field is stored as its JSON text, because jsonb reorders an answer's members and refuses a NUL. */
const packed = (record: object): object =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, JSON.stringify(value)]));
const unpacked = (fields: Record<string, string>): object =>
  Object.fromEntries(Object.entries(fields).map(([name, json]) => [name, JSON.parse(json)]));

/** Changes that fit one valid record fit all. */
const anyRecord = { requestHash: '', status: 'in_progress', response: null, createdAt: 0 };

export function openPostgres(url: string): RealStore<TableCall> {
  // `ssl` overrides the user's PGSSLMODE. The next call reports a broken connection.
  const pool = new pg.Pool({ connectionString: url, ssl: false }).on('error', () => {});

  async function perform(call: TableCall, now: number): Promise<unknown> {
    const run = (...values: unknown[]) =>
      pool.query<{ fields: Record<string, string> }>(sql[call.name], [Buffer.from(call.key), now, ...values]);
    switch (call.name) {
      case 'insert':
        return (await run(packed(JSON.parse(call.written.text) as object), now + call.ttlMs)).rowCount === 1;
      case 'get':
        return (await run()).rows.map(({ fields }) => unpacked(fields))[0] ?? null;
      case 'update': {
        const changed = readRecord({ ...anyRecord, ...call.changes });
        return changed instanceof Unreadable
          ? changed
          : (await run(packed(call.changes), call.expected)).rowCount === 1;
      }
      case 'delete':
        return void (await run());
    }
  }

  return { contract: table, perform, empty: () => pool.query(sql.empty), age: async () => {}, close: () => pool.end() };
}
