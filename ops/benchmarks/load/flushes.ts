/**
 * Counts how often PostgreSQL flushes its log while many learners save at once. Commits that overlap can share a flush,
 * unless each holds a lock that the next one needs.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { withoutErrors } from './costs.ts';
import { gather } from './gather.ts';
import type { Options } from './options.ts';
import { createLedger } from './people/ledger.ts';
import { openWorkbench } from './people/workbench.ts';
import type { TouredSite } from './tours.ts';

export interface Flushes {
  /** To the site, each with one save after another. */
  connections: number;
  saves: number;
  flushes: number;
  perSave: number;
  savesPerSecond: number;
}

const connections = 24;
const savesEach = 80;
/** An idle PostgreSQL process keeps its counts to itself for up to 10 s. */
const reportedAfterMs = 11_000;

export async function measureFlushes(site: TouredSite, options: Options): Promise<Flushes> {
  const ledger = createLedger();
  const { everybody } = await gather(site, connections, 'lesson', options, ledger);
  const workbenches = await Promise.all(everybody.map(openWorkbench));
  const save = (times: number) =>
    withoutErrors(site, everybody, async ({ edit, solution }, index) => {
      for (let done = 0; done < times; done += 1) {
        workbenches[index]!.change(edit(solution));
        await workbenches[index]!.flush();
      }
    });
  // An attempt's first save is not a usual one.
  await save(1);
  const before = await countFlushes(site.database);
  const began = performance.now();
  await save(savesEach);
  const seconds = (performance.now() - began) / 1000;
  for (const { browser } of everybody) browser.close();
  const flushes = (await countFlushes(site.database)) - before;
  const saves = connections * savesEach;
  return { connections, saves, flushes, perSave: flushes / saves, savesPerSecond: Math.round(saves / seconds) };
}

async function countFlushes(database: PrismaClient): Promise<number> {
  await sleep(reportedAfterMs);
  type Counted = [{ count: number | null }];
  const [old] = await database.$queryRaw<Counted>`
    select (to_jsonb(wal) ->> 'wal_sync')::int as count from pg_stat_wal as wal`;
  if (old.count !== null) return old.count;
  // PostgreSQL 18 moved the count.
  const [moved] =
    await database.$queryRaw<Counted>`select sum(fsyncs)::int as count from pg_stat_io where object = 'wal'`;
  return moved.count!;
}
