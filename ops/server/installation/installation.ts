/**
 * Starts and stops a database, the site and a worker in order, for `npm start`, `npm run dev` and the browser tests.
 */
import { availableParallelism, totalmem } from 'node:os';
import { OperatorError } from '#contract/command/failure.ts';
import { createLog } from '#contract/log/log.ts';
import { whyNoJudge } from '#grader/sandbox/why-no-judge.ts';
import { type Branch, together } from '#ops/build/together.ts';
import { requireDatabase } from '#prisma/connect.ts';
import { tryPort } from '#prisma/free-port.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { startDailyBackups } from '../backup/daily.ts';
import { keepErased } from '../backup/keep-erased.ts';
import { precautions } from '../backup/precautions.ts';
import { writeNote } from '../data-directory.ts';
import { connectionsOf, declareConnections } from '../database/connection-limit.ts';
import { type OpenDatabase, openDatabase } from '../database/database.ts';
import { pageProcessCount } from '../pages/page-process-count.ts';
import { hugePages, serverFlags, workerFlags } from '../process-tuning.ts';
import { processEnvironment, type Settings } from '../settings.ts';
import { supervise, type Supervised } from '../supervise.ts';
import { compareOldLessons, renumberKatas } from './finish-upgrade.ts';
import { superviseGradeWorker } from './grade-worker.ts';

export interface Installation {
  databaseUrl: string;
  authSecret: string;
  /** Resolves with one line when something has ended that cannot be started again. */
  failed: Promise<string>;
  stop(): Promise<void>;
}

export interface InstallationOptions {
  settings: Settings;
  /** `production` serves an existing build. `development` compiles on demand. */
  mode: 'production' | 'development';
  parts: readonly ('web' | 'worker')[];
  log(line: string): void;
  /** These run while the database opens. Nothing is migrated or started unless they all succeed. */
  builds?: readonly Branch[];
  /** Aborts the builds, and a fetch of PostgreSQL. */
  signal?: AbortSignal;
  /** By default, as many as suit this machine. Development always has one. */
  pageProcesses?: number;
  /** Called each time that the worker or the site's front starts. The page processes are the front's children. */
  onProcess?(part: 'web' | 'worker', pid: number): void;
}

/** Starts an installation, and resolves once the site answers. If that fails, it stops everything and throws. */
export async function startInstallation({
  settings,
  mode,
  parts,
  log,
  builds = [],
  signal,
  pageProcesses = pageProcessesHere(settings, parts),
  onProcess,
}: InstallationOptions): Promise<Installation> {
  // Later events go to the real log. `log` is for the person watching the start.
  const later = createLog('start', { level: settings.logLevel });
  const note = (line: string, level: 'info' | 'warn' | 'error' = 'error'): void => later[level](line);
  const database = await openBeside(builds, (stopping) => openDatabase(settings, note, stopping), signal);
  for (const line of database.passedOver) log(line);
  log(`Database: ${database.description}.`);
  const running: Partial<Record<'web' | 'worker' | 'mail' | 'grades', Pick<Supervised, 'stop'>>> = {};
  let backups: { stop(): Promise<void> } | undefined;
  let erasures: Disposable | undefined;
  let connections: { end(): Promise<void> } | undefined;
  const stop = async () => {
    erasures?.[Symbol.dispose]();
    await Promise.all([...Object.values(running).map((part) => part.stop()), backups?.stop()]);
    await connections?.end();
    await database.close();
  };
  try {
    const applied = await applyMigrations(database.url, precautions(settings, log));
    if (applied.length > 0) log(`Applied ${applied.length} ${applied.length === 1 ? 'migration' : 'migrations'}.`);
    await renumberKatas(database.url);
    await compareOldLessons(database.url);
    const needed = connectionsOf({
      site: parts.includes('web') ? { pageProcesses, sendsMail: settings.smtpUrl !== undefined } : undefined,
      worker: parts.includes('worker') ? { slots: settings.judgeChildren } : undefined,
    });
    connections = await declareConnections(database.url, needed, (line) => log(`Warning: ${line}`));
    // A worker by itself shows nobody anything, and may have no folder of its own.
    if (parts.includes('web'))
      erasures = await keepErased({ settings, databaseUrl: database.url, log }, (line) => note(line, 'warn'));
    const ours = processEnvironment(settings, {
      databaseUrl: database.url,
      authSecret: database.authSecret,
      builtInDatabase: database.builtIn,
    });
    const env = { ...process.env, NEXT_TELEMETRY_DISABLED: '1', NODE_ENV: mode, ...ours };
    // The worker signs nothing, so it gets neither the secret nor the key derived from it.
    const secrets = {
      AUTH_SECRET: undefined,
      METRICS_TOKEN: undefined,
      NEXTAUTH_SECRET: undefined,
      NEXT_SERVER_ACTIONS_ENCRYPTION_KEY: undefined,
      SIGN_ON_CLIENT_SECRET: undefined,
    };
    const workerEnv = { ...env, ...secrets };
    const begin = (part: 'web' | 'worker', name: string, program: string[], environment: NodeJS.ProcessEnv) =>
      (running[part] = supervise({
        name,
        arguments: program,
        env: { ...environment, ...hugePages },
        log: note,
        onStart: (pid) => onProcess?.(part, pid),
      }));
    if (parts.includes('worker')) begin('worker', 'The worker', [...workerFlags, 'worker/main.ts'], workerEnv);
    if (parts.includes('web') && settings.smtpUrl !== undefined)
      running.mail = supervise({
        name: 'The mail worker',
        arguments: ['worker/mail/main.ts'],
        env: { ...workerEnv, SMTP_URL: settings.smtpUrl },
        log: note,
      });
    if (parts.includes('web')) running.grades = superviseGradeWorker(database.url, { env: workerEnv, log: note });
    const front = [...serverFlags, 'ops/server/front/main.ts', String(mode === 'development' ? 1 : pageProcesses)];
    if (parts.includes('web')) await begin('web', 'The site', front, env).ready;
    // For commands that print links to the site (operator.ts). With an external database there may be no data
    // directory.
    if (parts.includes('web') && database.builtIn) writeNote(settings.dataDir, 'site-address', settings.publicUrl);
    if (parts.includes('web')) backups = startDailyBackups({ settings, databaseUrl: database.url, log: note });
    const { url: databaseUrl, authSecret, ended: failed } = database;
    return { databaseUrl, authSecret, failed, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function openBeside(
  builds: readonly Branch[],
  open: (signal: AbortSignal) => Promise<OpenDatabase>,
  signal: AbortSignal | undefined,
): Promise<OpenDatabase> {
  let database: OpenDatabase | undefined;
  try {
    await together([async (stopping) => (database = await open(stopping)), ...builds], signal);
    return database!;
  } catch (error) {
    await database?.close();
    throw error;
  }
}

/** Both figures respect a container's limits. */
const pageProcessesHere = (settings: Settings, parts: InstallationOptions['parts']): number =>
  pageProcessCount({
    cores: availableParallelism(),
    memoryBytes: Math.min(totalmem(), process.constrainedMemory() || Infinity),
    judgeSlots: parts.includes('worker') ? settings.judgeChildren : 0,
  });

/** Checks early for problems that would fail the start later, and throws an OperatorError. */
export async function requireReachable(settings: Settings, parts: InstallationOptions['parts']): Promise<void> {
  const noJudge = parts.includes('worker') ? whyNoJudge() : undefined;
  if (noJudge !== undefined) throw new OperatorError(noJudge);
  if (parts.includes('web')) await requirePort(settings);
  if (settings.databaseUrl !== undefined) await requireDatabase(settings.databaseUrl);
}

async function requirePort({ host, port }: Settings): Promise<void> {
  const tried = await tryPort(port, host);
  if ('port' in tried) return;
  const reasons: Record<string, string> = {
    EADDRINUSE: `port ${port} on ${host} is in use by another program; stop it, or set PORT.`,
    EACCES: `this user is not allowed to listen on port ${port}; set PORT to 1024 or higher.`,
    EADDRNOTAVAIL: `this machine has no address ${host}; set HOST to one of its addresses.`,
    ENOTFOUND: `cannot resolve HOST ${host}; set it to one of this machine’s addresses.`,
  };
  throw new OperatorError(reasons[tried.code] ?? `cannot listen on ${host}:${port} (${tried.code}).`);
}
