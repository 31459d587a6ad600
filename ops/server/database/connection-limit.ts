/**
 * Whether every start's connections fit the database's limits. Pools open connections only under load, so counting the
 * open ones would say yes until the class arrives. Each start therefore declares the most that it may open, in the name
 * of one idle connection, which every other start can read and which ends with it.
 */
import type pg from 'pg';
import { Connection, poolSize, queuePoolSize } from '#prisma/connection.ts';

interface Processes {
  site?: { pageProcesses: number; sendsMail: boolean } | undefined;
  worker?: { slots: number } | undefined;
}

/** The most connections that a start opens, its declaration included. */
export function connectionsOf({ site, worker }: Processes): number {
  // Each process has a pool. The front also listens, the launcher makes backups, and a grade worker may start.
  const ofSite = site ? (1 + site.pageProcesses) * poolSize + 3 + Number(site.sendsMail) : 0;
  // Beside its two pools, a worker has two listeners.
  const ofWorker = worker ? poolSize + queuePoolSize(worker.slots) + 2 : 0;
  return 1 + ofSite + ofWorker;
}

const declaration = 'quorum-dojo may open ';
const retryMs = 5000;

interface Limit {
  of: 'server' | 'database' | 'role';
  /** As it is set, and how much of that is kept for superusers. */
  setting: number;
  reserved: number;
  needed: number;
}

/** A program that declares nothing counts with its open connections. Under our role and database, they pass for ours. */
const selectExceeded = `
  with clients as (
    select datname, usename,
      greatest(count(*), sum(substring(application_name from '^${declaration}([0-9]{1,6})$')::int)) as needed
    from pg_stat_activity where datname is not null and usename is not null group by 1, 2
  ), limits (of, setting, reserved, needed) as (
    select 'server', current_setting('max_connections')::int,
      current_setting('superuser_reserved_connections')::int
        + coalesce(current_setting('reserved_connections', true)::int, 0),
      (select sum(needed)::int from clients)
    union all
    select 'database', datconnlimit, 0, (select sum(needed)::int from clients where datname = current_database())
    from pg_database where datname = current_database()
    union all
    select 'role', rolconnlimit, 0, (select sum(needed)::int from clients where usename = session_user)
    from pg_roles where rolname = session_user
  )
  select * from limits where setting >= 0 and needed > setting - reserved`;

const settingNames = {
  server: 'the server’s max_connections',
  database: 'the database’s CONNECTION LIMIT',
  role: 'the role’s CONNECTION LIMIT',
};

function warningOf({ of, setting, reserved, needed }: Limit, own: number): string {
  const others = needed > own ? `, and other sites, workers and programs ${needed - own}` : '';
  return (
    `This start may open ${own} database connections${others}, but PostgreSQL allows ${setting - reserved}. ` +
    `Requests would fail under load. Raise ${settingNames[of]} from ${setting} to at least ${needed + reserved}, ` +
    'or run fewer sites and workers.'
  );
}

/** Declares `count` connections until it is ended, and warns once of each limit that they exceed. Never rejects. */
export async function declareConnections(
  databaseUrl: string,
  count: number,
  warn: (line: string) => void,
): Promise<{ end(): Promise<void> }> {
  let client: pg.Client;
  let hasEnded = false;

  async function declare(): Promise<void> {
    client = new Connection({ connectionString: databaseUrl }, 'site');
    client.once('end', () => setTimeout(declareAgain, retryMs).unref());
    await client.connect();
    // As a statement, because a name in the URL would override one among the options.
    await client.query(`set application_name = '${declaration}${count}'`);
  }

  /** The site and the worker report an outage themselves. */
  function declareAgain(): void {
    if (!hasEnded) declare().catch(() => {});
  }

  try {
    await declare();
    const { rows } = await client!.query<Limit>(selectExceeded);
    for (const limit of rows) warn(warningOf(limit, count));
  } catch (error) {
    warn(`The database’s connection limit could not be checked: ${(error as Error).message}.`);
  }
  return {
    async end() {
      hasEnded = true;
      const closed = client.end();
      // A silent database must not hold up a stop.
      client.connection.stream.destroy();
      await closed;
    },
  };
}
