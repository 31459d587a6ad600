/** A temporary installation that can start several times on one database, and whose CPU time is counted. */
import { randomUUID } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { minuteMs } from '#contract/time-units.ts';
import { startInstallation } from '#ops/server/installation/installation.ts';
import { sessionCookie, sessionsWith } from '#ops/server/installation/measured-site.ts';
import { readSettings } from '#ops/server/settings.ts';
import { withPrisma } from '#ops/server/with-prisma.ts';
import { withScratchPostgres } from '#prisma/embedded/server.ts';
import { choosePort } from '#prisma/free-port.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { outsideSandbox, type Role } from '../load/cpu-time.ts';
import { openMeter } from '../load/meter.ts';

export interface MeteredSite {
  url: string;
  database: PrismaClient;
  /** The milliseconds of CPU time that the installation uses during `work`. */
  cpuMsOf(work: () => Promise<unknown>): Promise<number>;
  /** Starts the site and a worker, and stops them after `action`, which gets the start's CPU time. */
  running<T>(action: (startMs: number) => Promise<T>): Promise<T>;
  /** A new member of the cohort. */
  member(cohortId: string, role: 'learner' | 'instructor'): Promise<{ id: string; cookie: string }>;
}

const secret = 'of a benchmark on this machine alone';

export async function until(isDone: () => Promise<boolean>, everyMs = 200): Promise<void> {
  const lastMs = performance.now() + 3 * minuteMs;
  while (!(await isDone())) {
    if (performance.now() > lastMs) throw new Error('The installation did not finish its work within three minutes.');
    await pause(everyMs);
  }
}

export const withMeteredSite = <T>(action: (site: MeteredSite) => Promise<T>): Promise<T> =>
  withScratchPostgres((databaseUrl) =>
    withPrisma(databaseUrl, async (database) => action(await meteredSite(databaseUrl, database))),
  );

async function meteredSite(databaseUrl: string, database: PrismaClient): Promise<MeteredSite> {
  const port = await choosePort();
  const url = `http://127.0.0.1:${port}`;
  const own = { PORT: String(port), PUBLIC_URL: url, DATABASE_URL: databaseUrl, AUTH_SECRET: secret };
  const settings = readSettings({ ...own, DAILY_BACKUPS: '0', LOG_LEVEL: 'error' });
  // PostgreSQL is a child of this process too.
  const meter = openMeter(new Map<number, Role>([[process.pid, 'supervisor']]));

  async function cpuMsOf(work: () => Promise<unknown>): Promise<number> {
    const used = await meter.during(work);
    return outsideSandbox(used) + used.sandbox;
  }

  return {
    url,
    database,
    cpuMsOf,
    async running(action) {
      let stop = async (): Promise<void> => undefined;
      try {
        const startMs = await cpuMsOf(async () => {
          ({ stop } = await startInstallation({ settings, mode: 'production', parts: ['web', 'worker'], log() {} }));
          await until(async () => (await database.worker.count({ where: { warm: true } })) > 0);
        });
        return await action(startMs);
      } finally {
        await stop();
      }
    },
    async member(cohortId, role) {
      const id = randomUUID();
      await database.account.create({ data: { id, email: `${id}@example.test`, name: 'Somebody', passwordHash: '' } });
      const terms = { sharesSince: new Date(), gradesStaySince: new Date() };
      await database.membership.create({ data: { cohortId, accountId: id, role, ...terms } });
      return { id, cookie: `${sessionCookie}=${await sessionsWith(secret)(id)}` };
    },
  };
}
