/** Counts the work that a request gives the database. Unlike its time, that is the same on every machine. */
import pg from 'pg';
import { tellingPages } from '#contract/job/queue.ts';
import { configuring } from '../configured-client.ts';

/** Whether a connection opens just now is chance, as is news about earlier saves. */
const comesByChance = (text: string): boolean =>
  text.startsWith(configuring) || text.startsWith('listen ') || text === tellingPages;

/** The text of every statement that this process sends while `work` runs, BEGIN and COMMIT included. */
export async function statementsOf(work: () => Promise<unknown>): Promise<string[]> {
  const statements: string[] = [];
  // Not `Client.query`, which connections that are already open have wrapped.
  const { prototype } = pg.Query;
  const { submit } = prototype;
  prototype.submit = function (this: pg.Query & { text: string }, connection) {
    if (!comesByChance(this.text)) statements.push(this.text);
    return submit.call(this, connection);
  };
  try {
    await work();
  } finally {
    prototype.submit = submit;
  }
  return statements;
}

/** How many bytes of rows PostgreSQL sends while `work` runs. A count of rows would miss lists that come as one value. */
export async function bytesReadBy(work: () => Promise<unknown>): Promise<number> {
  let bytes = 0;
  const prototype = pg.Query.prototype as pg.Query & { handleDataRow: (row: { length: number }) => void };
  const { handleDataRow } = prototype;
  prototype.handleDataRow = function (this: pg.Query & { text: string }, row) {
    if (!comesByChance(this.text)) bytes += row.length;
    handleDataRow.call(this, row);
  };
  try {
    await work();
  } finally {
    prototype.handleDataRow = handleDataRow;
  }
  return bytes;
}
