/** A single connection for a command. The site and the workers use pools instead. */
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { ConfiguredClient } from './configured-client.ts';

/** If the database is unreachable, throws an OperatorError that names neither user nor password. */
async function connect(databaseUrl: string): Promise<pg.Client> {
  try {
    // pg reads the URL more strictly than the settings do, and opens the certificates that it names.
    const client = new ConfiguredClient({ connectionString: databaseUrl, connectionTimeoutMillis: 5000 });
    await client.connect();
    return client;
  } catch (error) {
    const { host, pathname } = new URL(databaseUrl);
    throw new OperatorError(`cannot connect to the database at ${host}${pathname}: ${reasonOf(error)}.`);
  }
}

function reasonOf(error: unknown): string {
  if (error instanceof URIError) return 'DATABASE_URL has a stray %; write a percent sign as %25';
  return String(error instanceof AggregateError ? error.errors[0] : error).replace(/^\w*Error: /, '');
}

/**
 * The connection ends with `work`, and with it its locks and any open transaction. `signal` cuts it at once, even while
 * it waits.
 */
export async function withConnection<T>(
  databaseUrl: string,
  work: (client: pg.Client) => Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  const client = await connect(databaseUrl);
  const cut = () => void client.connection.stream.destroy();
  signal?.addEventListener('abort', cut);
  try {
    signal?.throwIfAborted();
    return await work(client);
  } catch (error) {
    signal?.throwIfAborted();
    throw error;
  } finally {
    await client.end();
    signal?.removeEventListener('abort', cut);
  }
}

/** Throws as `connect` does if the database is unreachable. */
export const requireDatabase = (databaseUrl: string): Promise<void> => withConnection(databaseUrl, async () => {});
