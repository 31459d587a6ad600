/** A version's own `npm start`, on a free port with an empty database. It leaves nothing behind. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { OperatorError } from '#contract/command/failure.ts';
import { type Language, languageTraits } from '#contract/language/languages.ts';
import { readNote } from '#ops/server/data-directory.ts';
import { type MeasuredSite, sessionsWith } from '#ops/server/installation/measured-site.ts';
import { environment } from '#ops/server/settings.ts';
import { createPrisma } from '#prisma/client.ts';
import { startEmbedded } from '#prisma/embedded/server.ts';
import { choosePort } from '#prisma/free-port.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { folderUntilExit } from '../judge/check-out.ts';
import type { Role } from './cpu-time.ts';
import { type Meter, openMeter } from './meter.ts';
import { type Dialect, readDialect } from './people/dialect.ts';
import type { Version } from './versions.ts';

export interface RunningSite extends Omit<MeasuredSite, 'databaseUrl'> {
  name: string;
  /** Of all machines' sites, with `url` first. */
  urls: string[];
  /** The pids of a second machine's two commands. */
  second?: { site: number; worker: number };
  dialect: Dialect;
  meter: Meter;
  stop(): Promise<void>;
}

/** After a kill, every learner's request logs the same error. */
const mostLogLines = 30;

/**
 * `postgres`: who runs the database. The site supervises its built-in one. Another commit borrows one from us, because
 * its own might be a different build, which would spoil the comparison. Two machines borrow one too.
 */
export async function startSite(
  version: Version,
  postgres: 'built-in' | 'lent',
  { machines = 1, language = 'typescript' }: { machines?: number; language?: Language } = {},
): Promise<RunningSite> {
  const dataDir = folderUntilExit(join(tmpdir(), 'quorum-dojo-load-'));
  const secret = randomBytes(32).toString('hex');
  const directory = join(dataDir, 'postgres');
  const lent = postgres === 'lent' ? await startEmbedded({ directory, password: secret }) : undefined;
  const ports = [await choosePort()];
  const url = urlOf(ports[0]!);
  const settings = {
    PORT: String(ports[0]),
    PUBLIC_URL: url,
    DATA_DIR: dataDir,
    DATABASE_URL: lent?.databaseUrl,
    AUTH_SECRET: secret,
    ADDED_LANGUAGES: languageTraits[language].optional && language,
    // The machines share this one's cores.
    JUDGE_CHILDREN: machines > 1 ? String(Math.ceil(availableParallelism() / machines)) : undefined,
  };
  const commands = [await start(version, [], settings)];
  let second: RunningSite['second'];
  if (machines > 1) {
    ports.push(await choosePort());
    const own = { ...settings, PORT: String(ports[1]), DATA_DIR: folderUntilExit(`${dataDir}-`) };
    const [site, worker] = await Promise.all([start(version, ['web'], own), start(version, ['worker'], own)]);
    commands.push(site, worker);
    second = { site: site.pid, worker: worker.pid };
  }

  const roots = new Map<number, Role>(commands.map(({ pid }) => [pid, 'supervisor']));
  if (lent) roots.set(parseInt(readFileSync(join(directory, 'postmaster.pid'), 'utf8')), 'postgres');
  const [password, postgresPort] = ['postgres-password', 'postgres-port'].map((note) => readNote(dataDir, note));
  const builtInUrl = `postgresql://quorum_dojo:${password}@127.0.0.1:${postgresPort}/quorum_dojo`;
  const database = createPrisma(lent?.databaseUrl ?? builtInUrl);
  return {
    name: version.name,
    url,
    urls: ports.map(urlOf),
    second,
    database,
    sessionOf: sessionsWith(secret),
    dialect: readDialect(version.root),
    meter: openMeter(roots),
    async stop() {
      await database.$disconnect();
      await Promise.all(commands.map((command) => command.stop()));
      await lent?.stop();
    },
  };
}

const urlOf = (port: number): string => `http://127.0.0.1:${port}`;

async function start({ name, root }: Version, args: string[], settings: Record<string, string | undefined>) {
  // The operator's settings belong to their real installation.
  const unset = Object.fromEntries(Object.keys(environment.shape).map((setting) => [setting, undefined]));
  const env = { ...process.env, ...unset, ...settings, DAILY_BACKUPS: '0', LOG_LEVEL: 'error' };
  // It stops when the IPC channel closes, however we end.
  const child = spawn(process.execPath, ['ops/start.ts', ...args], {
    cwd: root,
    env,
    stdio: ['ignore', 'pipe', 2, 'ipc'],
  });
  const exited = once(child, 'exit');
  await new Promise<void>((resolve, reject) => {
    let logged = 0;
    createInterface(child.stdout!).on('line', (line) => {
      // Only warnings and the log's errors are of interest, and they must stay out of the figures on standard output.
      if (/^({|Warning)/.test(line) && (logged += 1) <= mostLogLines) console.error(line);
      else if (line.startsWith('{') && logged === mostLogLines + 1)
        console.error(`Further errors of ${name} are left out.`);
      else if (line.startsWith('Ctrl-C stops')) resolve();
    });
    void exited.then(() => reject(new OperatorError(`${name} did not start; see the lines above.`)));
  });
  async function stop(): Promise<void> {
    child.kill('SIGTERM');
    await exited;
  }
  return { pid: child.pid!, stop };
}

/** A site offers an optional language only once a worker has reported it. */
export async function untilOffered(database: PrismaClient, language: Language): Promise<void> {
  const { name, optional } = languageTraits[language];
  if (!optional) return;
  for (let seconds = 0; seconds < 60; seconds += 1) {
    if ((await database.addedLanguage.count()) > 0) return;
    await sleep(1000);
  }
  throw new OperatorError(`no worker can judge ${name}; see the lines above.`);
}
