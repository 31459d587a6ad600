/**
 * Lets workers detect each other's death. Each holds its own advisory lock on a dedicated connection for as long as it
 * lives. However a process ends, its connection closes and frees the lock at once, with no timeout. If its whole
 * machine vanishes, the lock lingers until PostgreSQL's TCP probes fail, and pg-boss' heartbeat returns its jobs to the
 * queue instead.
 *
 * A worker whose connection broke may be presumed dead while it is still judging. That is harmless: its submission is
 * judged twice and the first verdict is kept.
 */
import pRetry from 'p-retry';
import { Connection } from '#prisma/connection.ts';
import { backoff } from '../outage/backoff.ts';

export interface Presence {
  /** Resolves once the lock is held. From then on the lock is retaken whenever the connection breaks. */
  begin(): Promise<void>;
  /** Whether no living worker has this id. */
  isGone(workerId: string): Promise<boolean>;
  end(): Promise<void>;
}

const lockOf = `hashtextextended('quorum-dojo worker ' || $1, 0)`;

export function createPresence(databaseUrl: string, ownId: string, log: (line: string) => void): Presence {
  const ending = new AbortController();
  let client: Connection | undefined;

  async function connect(): Promise<void> {
    const connecting = new Connection(
      { connectionString: databaseUrl, application_name: 'quorum-dojo worker' },
      'worker',
    );
    connecting.on('error', (error) => log(`worker: the database connection was lost: ${error.message}`));
    try {
      await connecting.connect();
      // Do not wait for the lock. If it is still held, it belongs to our old connection, whose loss the database has
      // not noticed yet.
      const { rows } = await connecting.query<{ held: boolean }>(`select pg_try_advisory_lock(${lockOf}) as held`, [
        ownId,
      ]);
      if (rows[0]?.held !== true) throw new Error('the previous connection still holds the lock');
    } catch (error) {
      await connecting.end().catch(() => {});
      throw error;
    }
    client = connecting;
    connecting.once('end', () => {
      client = undefined;
      if (!ending.signal.aborted) void keepTrying().catch(() => {});
    });
  }

  const keepTrying = (): Promise<void> =>
    pRetry(connect, {
      ...backoff((error, pauseMs) => log(`worker: database unavailable (${error.message}); retrying in ${pauseMs} ms`)),
      signal: ending.signal,
    });

  return {
    begin: keepTrying,
    async isGone(workerId) {
      if (client === undefined) return false;
      const { rows } = await client.query<{ free: boolean }>(`select pg_try_advisory_lock_shared(${lockOf}) as free`, [
        workerId,
      ]);
      const free = rows[0]?.free === true;
      if (free) await client.query(`select pg_advisory_unlock_shared(${lockOf})`, [workerId]);
      return free;
    },
    async end() {
      ending.abort();
      await client?.end().catch(() => {});
    },
  };
}
