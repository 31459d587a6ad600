/**
 * One backup a day, by the process that runs the site. It asks whether today's exists, so it catches up after downtime.
 */
import { existsSync } from 'node:fs';
import { mkdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { strayStatusFile } from '#contract/installation/backup-status.ts';
import { minuteMs } from '#contract/time-units.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import { writeBackup } from '#prisma/backup/write.ts';
import { withConnection } from '#prisma/connect.ts';
import type { Settings } from '../settings.ts';
import { dailyName, readStatus, removeSurplus, writeStatus } from './daily-files.ts';
import { contentsOf } from './describe.ts';
import { secretToKeep } from './precautions.ts';

export interface DailyOptions {
  settings: Settings;
  databaseUrl: string;
  log(line: string, level: 'info' | 'error'): void;
}

export interface Clock {
  now(): Date;
  /** Resolves early if the signal aborts. */
  wait(minutes: number, signal: AbortSignal): Promise<void>;
}

const realClock: Clock = {
  now: () => new Date(),
  wait: (minutes, signal) => sleep(minutes * minuteMs, undefined, { signal, ref: false }).catch(() => {}),
};

type Outcome = 'made' | 'not-due' | 'failed';

const retryMinutes = 15;

/** `stop` cuts a backup in progress short, and resolves once its partial file is gone. */
export function startDailyBackups(options: DailyOptions, clock: Clock = realClock): { stop(): Promise<void> } {
  const stopping = new AbortController();
  const { signal } = stopping;
  const running = (async () => {
    while (options.settings.dailyBackups > 0 && !signal.aborted) {
      const outcome = await backUpIfDue(options, clock.now(), signal);
      await clock.wait(outcome === 'failed' ? retryMinutes : 1, signal);
    }
  })();
  return {
    stop() {
      stopping.abort();
      return running;
    },
  };
}

/** Never throws: a failed backup must not stop the site. */
export async function backUpIfDue(options: DailyOptions, now: Date, signal?: AbortSignal): Promise<Outcome> {
  const outcome = await tryBackup(options, now, signal);
  if (outcome !== 'failed') await rm(join(options.settings.dataDir, strayStatusFile), { force: true }).catch(() => {});
  return outcome;
}

async function tryBackup(
  { settings, databaseUrl, log }: DailyOptions,
  now: Date,
  signal?: AbortSignal,
): Promise<Outcome> {
  const { backupDir, dailyBackups } = settings;
  const file = join(backupDir, dailyName(now));
  try {
    if (existsSync(file)) return await noteExisting(backupDir, file);
    // After a lost DATA_DIR, backups of an empty site would push the real ones out.
    if (!(await hasAccounts(databaseUrl, signal))) return 'not-due';
    await mkdir(backupDir, { recursive: true, mode: 0o700 });
    const summary = await writeBackup({ databaseUrl, file, authSecret: secretToKeep(settings), now, signal }).catch(
      (error: unknown) => {
        if (!existsSync(file)) throw error;
      },
    );
    // Another machine that shares the folder was faster.
    if (!summary) return 'not-due';
    log(`Backed up to ${file}: ${contentsOf(summary)}.`, 'info');
    await writeStatus(backupDir, { last: { at: now.toISOString(), file, bytes: summary.bytes }, failure: null });
    await removeSurplus(backupDir, now, dailyBackups);
    return 'made';
  } catch (error) {
    if (signal?.aborted) return 'not-due';
    const message = reasonOf(error);
    log(`The daily backup into ${backupDir} failed: ${message}. The next try is in ${retryMinutes} minutes.`, 'error');
    const { last } = await readStatus(backupDir);
    const status = { last, failure: { at: now.toISOString(), message } };
    await writeStatus(backupDir, status)
      .catch(() => writeStatus(settings.dataDir, status, strayStatusFile))
      .catch(() => {});
    return 'failed';
  }
}

/** Repairs the status if the process stopped between today's backup and its status note. */
async function noteExisting(backupDir: string, file: string): Promise<'not-due'> {
  const { last, failure } = await readStatus(backupDir);
  if (last?.file !== file || failure !== null) {
    const { mtime, size } = await stat(file);
    await writeStatus(backupDir, { last: { at: mtime.toISOString(), file, bytes: size }, failure: null });
  }
  return 'not-due';
}

const hasAccounts = (databaseUrl: string, signal?: AbortSignal): Promise<boolean> =>
  withConnection(
    databaseUrl,
    async (client) => (await client.query('select from "Account" limit 1')).rowCount === 1,
    signal,
  );
