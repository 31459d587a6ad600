/** Starts the grade worker once there is a platform, so that other installations pay for no further process. */
import { setTimeout as pause } from 'node:timers/promises';
import { withConnection } from '#prisma/connect.ts';
import { supervise, type Supervised, type SuperviseOptions } from '../supervise.ts';

const lookMs = 20_000;

/** False during a database's outage, which the site reports itself. */
async function hasPlatform(databaseUrl: string, signal: AbortSignal): Promise<boolean> {
  const query = 'select from "Platform" where "clientId" is not null';
  const found = await withConnection(databaseUrl, (client) => client.query(query), signal).catch(() => null);
  return Boolean(found?.rowCount);
}

export function superviseGradeWorker(
  databaseUrl: string,
  options: Pick<SuperviseOptions, 'env' | 'log'>,
): Pick<Supervised, 'stop'> {
  const stopping = new AbortController();
  const { signal } = stopping;
  let worker: Supervised | undefined;

  async function startWhenNeeded(): Promise<void> {
    while (!signal.aborted && !(await hasPlatform(databaseUrl, signal))) await pause(lookMs, null, { ref: false });
    if (!signal.aborted)
      worker = supervise({ ...options, name: 'The grade worker', arguments: ['worker/grades/main.ts'] });
  }

  void startWhenNeeded();
  return {
    async stop() {
      stopping.abort();
      await worker?.stop();
    },
  };
}
