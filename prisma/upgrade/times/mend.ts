/** Moves shifted times back to their true moments. */
import type pg from 'pg';
import { quoted } from '../../backup/format.ts';
import { type TimeTable, timeTables } from './columns.ts';
import { timeOfId, trueTime } from './shift.ts';
import { assumeZone, type Shift } from './survey.ts';

/** Runs in the caller's transaction, on 0bcd02d5's schema. Returns how many rows it changed. */
export async function mendTimes(client: pg.Client, { zone, edges }: Shift): Promise<number> {
  await client.query('set local statement_timeout = 0');
  await assumeZone(client, zone);
  await mendRecords(client, edges);
  let count = 0;
  for (const [name, table] of Object.entries(timeTables)) {
    const columns = Object.keys(table.columns);
    const stored = columns.map(quoted).join(', ');
    const values = columns.map((column) => mended(table, column)).join(', ');
    const { rowCount } = await client.query(
      `update ${quoted(name)} own set (${stored}) = row(${values}) where row(${stored}) is distinct from row(${values})`,
      [edges],
    );
    count += rowCount ?? 0;
  }
  return count;
}

/** SQL for a column's true value in the row `own`. `$1` holds the edges. */
function mended({ id, columns }: TimeTable, column: string): string {
  const time = `own.${quoted(column)}`;
  const { writtenAt = time, isTrue = 'false', takesLater } = columns[column]!;
  const notBefore = id === undefined || takesLater ? 'null::timestamptz' : timeOfId(`own.${quoted(id)}`);
  return `case when width_bucket(coalesce(${writtenAt}, ${time}), $1::timestamptz[]) % 2 = 1 and (${isTrue}) is not true
    then ${trueTime(time, notBefore)} else ${time} end`;
}

const asJson = (time: string): string => `to_char(${time} at time zone 'UTC', '\\"YYYY-MM-DD"T"HH24:MI:SS.MS"Z"\\"')`;

/** 0bcd02d5 copied each acceptance's stored time into a record of completion. Its other times are true. */
async function mendRecords(client: pg.Client, edges: Shift['edges']): Promise<void> {
  const stored = asJson('own."createdAt"');
  const { rows } = await client.query<[string, string, string]>({
    text: `
      select distinct record.id, ${stored}, ${asJson(mended(timeTables.Review!, 'createdAt'))}
      from "CompletionRecord" record join "Writing" writing using ("accountId")
      join "Review" own on own."writingId" = writing.id
      where strpos(evidence::text, ${stored}) > 0`,
    values: [edges],
    rowMode: 'array',
  });
  for (const row of rows)
    await client.query(
      'update "CompletionRecord" set evidence = replace(evidence::text, $2, $3)::jsonb where id = $1',
      row,
    );
}
