/** Counts the work that a request gives the database. Unlike its time, that is the same on every machine. */
import pg from 'pg';
import { configuring } from '../configured-client.ts';

/** The text of every statement that this process sends while `work` runs, BEGIN and COMMIT included. */
export async function statementsOf(work: () => Promise<unknown>): Promise<string[]> {
  const statements: string[] = [];
  // Not `Client.query`, which connections that are already open have wrapped.
  const { prototype } = pg.Query;
  const { submit } = prototype;
  prototype.submit = function (this: pg.Query & { text: string }, connection) {
    // Whether a pool opens a connection just now is chance.
    if (this.text !== configuring) statements.push(this.text);
    return submit.call(this, connection);
  };
  try {
    await work();
  } finally {
    prototype.submit = submit;
  }
  return statements;
}
