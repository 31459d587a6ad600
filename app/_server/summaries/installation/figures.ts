/**
 * One snapshot of the installation's health. The operator's page, /api/ready and /metrics all show it, so they cannot
 * disagree.
 */
import { readFile } from 'node:fs/promises';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { readAddedLanguages } from '#contract/command/added-languages.ts';
import type { Language } from '#contract/language/languages.ts';
import { now } from '#domain/clock.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import {
  readQueue,
  readRecentJobs,
  readVerdicts,
  type Queue,
  type RecentJobs,
  type Verdicts,
} from '#domain/work/queue/figures.ts';
import { withIdleTimeout } from '#prisma/idle-timeout.ts';
import { database } from '#server/database.ts';
import { readMailFigures, type MailFigures } from '#server/people/mail/queries.ts';
import { isDatabaseBuiltIn, choicePlace, siteUpSeconds } from '#server/settings.ts';
import { readBackup, type Backup } from './backup.ts';
import { databaseBytes, readDisk, type Disk } from './disk.ts';
import { messageOf, timeoutMs, selectHealth } from './health.ts';
import { readMigrationGap, installationStatus, type MigrationGap, type Wall } from './queries.ts';

export interface Figures {
  atMs: number;
  /** Describes the responding site and its machine. `load` is the one-minute load average. */
  site: { version: string; upSeconds: number; cores: number; load: number };
  database: { version: string; builtIn: boolean; bytes: number; writable: boolean };
  migrations: MigrationGap & { applied: number };
  /**
   * The live workers, longest running first. `languages` are their optional ones, and `cpuShare` is what their sandboxes
   * got per core that they could have used, if they had work recently.
   */
  workers: { id: string; warm: boolean; walls: Wall[]; languages: readonly string[]; cpuShare: number | null }[];
  /** The optional languages that the operator has added on the responding site's machine. */
  chosenLanguages: readonly Language[];
  /** How many workers went silent in the last hour without shutting down cleanly. */
  lostWorkers: number;
  queue: Queue;
  recent: RecentJobs;
  verdicts: Verdicts;
  disk: Disk | null;
  backup: Backup;
  /** Null if mail is off. */
  mail: MailFigures | null;
  /**
   * `lockedOut` counts people who asked for a new password and have no link yet. `firstAtMs` is when there was first
   * data to lose.
   */
  accounts: { lockedOut: number; firstAtMs: number | null };
  /** The requests for erasure that wait, and the oldest one's age in whole days. */
  erasures: { count: number; days: number };
}

/** Returns null, and logs why, if the database does not answer within 3 s. */
export async function readFigures(): Promise<Figures | null> {
  try {
    return await withIdleTimeout(gather(), timeoutMs, `the database did not answer within ${timeoutMs / 1000} s`);
  } catch (error) {
    console.error(`figures: ${messageOf(error)}`);
    return null;
  }
}

async function gather(): Promise<Figures | null> {
  const health = await selectHealth();
  if (health === 'unavailable') return null;
  const status = await installationStatus();
  const reader = unrestricted(database(), 'queue');
  // Three queries at a time, to leave most of the pool's ten connections to learners.
  const [queue, recent, verdicts] = await Promise.all([
    readQueue(reader),
    readRecentJobs(reader),
    readVerdicts(reader),
  ]);
  const [bytes, gap, counts] = await Promise.all([databaseBytes(), readMigrationGap(), readCounts()]);
  const [disk, backup, version] = await Promise.all([readDisk(), readBackup(), readVersion()]);
  return {
    atMs: now().getTime(),
    site: { version, upSeconds: siteUpSeconds(), cores: availableParallelism(), load: loadavg()[0]! },
    database: { version: status.database.version, builtIn: isDatabaseBuiltIn(), bytes, writable: health === 'ok' },
    migrations: { ...gap, applied: status.database.migrations },
    workers: status.workers.map(({ id, warm, walls, languages, cpuShare }) => ({
      id,
      warm,
      walls,
      languages,
      cpuShare,
    })),
    chosenLanguages: readAddedLanguages(choicePlace()),
    lostWorkers: Math.max(0, counts.workers - status.workers.length),
    queue,
    recent,
    verdicts,
    disk,
    backup,
    mail: await readMailFigures(),
    accounts: { lockedOut: counts.lockedOut, firstAtMs: counts.firstAt?.getTime() ?? null },
    erasures: counts.erasures,
  };
}

type Counts = { workers: number; lockedOut: number; firstAt: Date | null; erasures: Figures['erasures'] };

async function readCounts(): Promise<Counts> {
  const [counts] = await database().$queryRaw<Counts[]>`
    select
      (select count(*)::int from "Worker" where "seenAt" > now() - interval '1 hour') as workers,
      count(*) filter (where "passwordAskedAt" is not null and not exists (
        select from "PasswordLink" link where link."accountId" = account.id and link."createdAt" >= account."passwordAskedAt"
          and not link.mailed
      ))::int as "lockedOut",
      (select json_build_object('count', count(*), 'days', coalesce(extract(day from now() - min("askedAt")), 0))
        from "ErasureRequest" where "declinedAt" is null) as erasures,
      min("createdAt") filter (where not demo) as "firstAt"
    from "Account" account`;
  return counts!;
}

async function readVersion(): Promise<string> {
  const text = await readFile(join(/* turbopackIgnore: true */ process.cwd(), 'package.json'), 'utf8');
  return (JSON.parse(text) as { version: string }).version;
}
