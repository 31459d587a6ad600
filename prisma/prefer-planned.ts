/**
 * Sends a statement down the idle connection that ran it last. Each connection plans for itself, and plans again whenever
 * a table is analysed. Scattered over a whole pool, a lesson's statements take nearly as long to plan as to run.
 */
import type pg from 'pg';

/** pg's pool offers no way to choose a connection. Its test fails if a new version changes these members. */
interface Insides {
  /** The last one goes to the next caller. */
  _idle: { client: pg.PoolClient }[];
  /** Serves a caller now, instead of on the next tick. */
  _pulseQueue(): void;
}

/** Nobody waits for a preferred connection: if it is busy, another one serves. */
export function preferPlanned(pool: pg.Pool): void {
  const insides = pool as unknown as Insides;
  /** When each connection last ran each statement. */
  const uses = new WeakMap<pg.PoolClient, Map<string, number>>();
  let count = 0;

  function serve(name: string): void {
    const { _idle: idle } = insides;
    if (idle.length === 0) return;
    const usedAt = idle.map(({ client }) => uses.get(client)?.get(name) ?? 0);
    idle.push(...idle.splice(usedAt.lastIndexOf(Math.max(...usedAt)), 1));
    const { client } = idle.at(-1)!;
    count += 1;
    uses.set(client, (uses.get(client) ?? new Map<string, number>()).set(name, count));
    insides._pulseQueue();
  }

  // Proxies, because they keep the methods' overloads.
  pool.query = new Proxy(pool.query, {
    apply(query, self, args: [pg.QueryConfig]) {
      const answer: unknown = Reflect.apply(query, self, args);
      serve(args[0].name ?? '');
      return answer;
    },
  });
  pool.connect = new Proxy(pool.connect, {
    apply(connect, self, args) {
      const client: unknown = Reflect.apply(connect, self, args);
      // `query` connects too, but with a callback.
      if (args.length === 0) serve('a transaction');
      return client;
    },
  });
}
