/**
 * Finds out which stored times are shifted. The server's zone alone cannot tell, because data moves between servers and
 * operators change zones. But many rows are witnesses: their id holds the true time of their creation, and a column the
 * stored one. Any other time goes with the nearest witness.
 */
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { listTables } from '../../backup/catalogue.ts';
import { quoted, type Table } from '../../backup/format.ts';
import { timeTables } from './columns.ts';
import { areClose, shifted, slackSeconds, timeOfId, unshifted } from './shift.ts';

export interface Shift {
  kind: 'shifted';
  zone: string;
  /** In order, the stored times at which a shifted period begins, ends, begins again and so on. */
  edges: string[];
}

export type Survey =
  | Shift
  | { kind: 'true' }
  /** `zone` does not explain the shift. `minutes` is how far the server was ahead of UTC on `day`. */
  | { kind: 'other-zone'; zone: string; minutes: number; day: string };

/** Changes nothing, and reads any released schema. `given` is the zone to assume instead of the server's. */
export async function surveyTimes(client: pg.Client, given?: string): Promise<Survey> {
  const tables = await listTables(client);
  await client.query('begin read only; set local statement_timeout = 0');
  try {
    const zone = await assumeZone(client, given);
    const stray = await findStray(client, tables);
    if (stray !== undefined) return { kind: 'other-zone', zone, ...stray };
    const edges = await findEdges(client, tables);
    const isShifted = edges.length > 0 && (await hasTimeWithOffset(client, tables));
    return isShifted ? { kind: 'shifted', zone, edges } : { kind: 'true' };
  } finally {
    await client.query('rollback');
  }
}

/** Lasts for the transaction. Without a zone, it returns to the one that the connection began with. */
export async function assumeZone(client: pg.Client, zone: string | undefined): Promise<string> {
  try {
    const { rows } = await client.query<{ zone: string }>(`select set_config('timezone', $1, true) as zone`, [zone]);
    return rows[0]!.zone;
  } catch (error) {
    const invalidValue = '22023';
    if ((error as pg.DatabaseError).code !== invalidValue) throw error;
    throw new OperatorError(`PostgreSQL knows no time zone ${zone}; give a name such as America/New_York.`);
  }
}

/** Their history is invented, so it says nothing about when it was written. The first release has no such column. */
const demoAccounts = `select id from "Account" account where to_jsonb(account) @> '{"demo": true}'`;

/** Work that a deadline submitted is dated back, so it is no witness. */
const byLearner = `by = 'learner'`;

const witnesses: { table: string; time: string; owner: string; only?: string }[] = [
  { table: 'Account', time: 'createdAt', owner: 'id' },
  { table: 'Attempt', time: 'startedAt', owner: 'accountId' },
  { table: 'Change', time: 'at', owner: 'byId' },
  { table: 'Comment', time: 'createdAt', owner: 'authorId' },
  { table: 'CompletionRecord', time: 'issuedAt', owner: 'accountId' },
  { table: 'PersonalToken', time: 'createdAt', owner: 'accountId' },
  { table: 'Review', time: 'createdAt', owner: 'reviewerId' },
  { table: 'Run', time: 'createdAt', owner: 'accountId' },
  { table: 'Spotting', time: 'answeredAt', owner: 'accountId' },
  { table: 'Submission', time: 'createdAt', owner: 'accountId', only: byLearner },
  { table: 'Writing', time: 'createdAt', owner: 'accountId', only: byLearner },
];

/** SQL for each witness's table, its stored time and the true one. */
function createdIn(tables: readonly Table[]): string {
  const selects = witnesses
    .filter(({ table }) => tables.some(({ name }) => name === table))
    .map(
      ({ table, time, owner, only = 'true' }) => `
        select '${table}' as source, ${quoted(time)} as stored, ${timeOfId('id')} as made from ${quoted(table)}
        where ${only} and (${quoted(owner)} in (select id from demo)) is not true`,
    );
  return `(with demo as (${demoAccounts}) ${selects.join(' union all ')}) as created`;
}

type Stray = { minutes: number; day: string };

/**
 * Witnesses that are off by whole quarters of an hour, as in any zone, but not by this zone's offset. Graded work alone
 * proves nothing, because an operator may have dated it back by hand.
 */
async function findStray(client: pg.Client, tables: readonly Table[]): Promise<Stray | undefined> {
  const { rows } = await client.query<Stray>(`
    select minutes::int, to_char(min(made) at time zone 'UTC', 'YYYY-MM-DD') as day
    from ${createdIn(tables)},
      lateral (select extract(epoch from made - stored) as seconds) as exact,
      lateral (select round(seconds / 900) * 15 as minutes) as rounded
    where abs(minutes) between 60 and 14 * 60 and abs(seconds - minutes * 60) < ${slackSeconds}
      and stored <> ${shifted(`(stored + minutes * interval '1 minute')`)}
    group by minutes having bool_or(source = 'Account')
      or count(distinct source) > 1 and bool_or(source not in ('Attempt', 'Submission', 'Writing'))
    order by min(made) limit 1`);
  return rows[0];
}

async function findEdges(client: pg.Client, tables: readonly Table[]): Promise<string[]> {
  const { rows } = await client.query<{ edge: string; isShifted: boolean }>(`
    with witness as (
      select stored, ${areClose('stored', shifted('made'))} as "isShifted", ${areClose('stored', 'made')} as "isTrue"
      from ${createdIn(tables)}
    ), pair as (
      select stored, "isShifted", lag(stored) over line as before, lag("isShifted") over line as "wasShifted"
      from witness where "isShifted" <> "isTrue" window line as (order by stored)
    )
    select coalesce(before + (stored - before) / 2, '-infinity')::text as edge, "isShifted"
    from pair where "isShifted" is distinct from "wasShifted" order by stored`);
  // Without a witness, the data is taken to have always been on this server.
  if (rows.length === 0) return ['-infinity'];
  return rows.slice(rows[0]!.isShifted ? 0 : 1).map(({ edge }) => edge);
}

/** UTC has many names, and some zones agree with it all winter. */
async function hasTimeWithOffset(client: pg.Client, tables: readonly Table[]): Promise<boolean> {
  for (const { name, columns } of tables) {
    const times = columns.filter((column) => timeTables[name]?.columns[column] !== undefined).map(quoted);
    if (times.length === 0) continue;
    const differs = times.map((time) => `${time} <> ${unshifted(time)}`).join(' or ');
    if ((await client.query(`select from ${quoted(name)} where ${differs} limit 1`)).rowCount === 1) return true;
  }
  return false;
}
