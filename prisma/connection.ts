/**
 * Connections that give up on a silent database. After a failover, or behind a firewall that drops packets, the server
 * neither answers nor hangs up, and pg waits for ever by default.
 */
import type pg from 'pg';
import { ConfiguredClient } from './configured-client.ts';
import { withIdleTimeout } from './idle-timeout.ts';
import { answerMs, limiting, type Program } from './time-limits.ts';

/**
 * Not counting this process's own work: a cold site under load can compute for longer than this between two packets.
 */
const connectMs = 10_000;
/** The most connections in a Prisma client's pool, and in that of a worker's pg-boss. */
export const poolSize = 10;
export const queuePoolSize = (slots: number): number => slots + 3;
/** How long a query may wait for a free connection in its pool. */
export const poolMs = 30_000;
/** An idle connection sends TCP probes after this long. The system's default is two hours. */
const probeMs = 10_000;

/**
 * Drops its socket when an answer is overdue. pg's own `query_timeout` only rejects the query and keeps the connection,
 * which Prisma then returns to the pool with its transaction still open: later writes would join that transaction and
 * never be committed.
 */
export class Connection extends ConfiguredClient {
  #overdue: NodeJS.Timeout | undefined;

  constructor(config: pg.ClientConfig, program: Program, planning = '') {
    super(
      { ...config, connectionTimeoutMillis: 0, keepAlive: true, keepAliveInitialDelayMillis: probeMs },
      `${limiting(program)}; ${planning}`,
    );
    // Every caller connects at once, so the wait starts here.
    const settled = new Promise((resolve) => this.once('connect', resolve).once('end', resolve));
    withIdleTimeout(settled, connectMs, `the database did not accept a connection within ${connectMs / 1000} s`).catch(
      (error: Error) => this.connection.stream.destroy(error),
    );
    const limitMs = answerMs[program];
    const drop = (): void =>
      void this.connection.stream.destroy(new Error(`the database did not answer within ${limitMs / 1000} s`));
    const relax = (): void => {
      clearTimeout(this.#overdue);
      this.#overdue = undefined;
    };
    this.on('drain', relax).on('end', relax);
    // A busy pool sends the next query before the connection drains, so each answer restarts the wait.
    this.connection.on('readyForQuery', () => this.#overdue?.refresh());
    // A proxy, because it keeps all of the method's overloads.
    this.query = new Proxy(this.query, {
      apply: (query, self, args) => {
        this.#overdue ??= setTimeout(drop, limitMs).unref();
        return Reflect.apply(query, self, args);
      },
    });
  }
}

/** Options for a pool of such connections, as both Prisma's adapter and pg-boss take them. Each first runs `planning`. */
export function poolOptions(databaseUrl: string, program: Program, planning?: string) {
  class Client extends Connection {
    constructor(config: pg.ClientConfig = {}) {
      super(config, program, planning);
    }
  }
  return { connectionString: databaseUrl, connectionTimeoutMillis: poolMs, Client };
}
