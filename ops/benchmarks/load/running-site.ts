/** A version's own `npm start`, on a free port with an empty database. It leaves nothing behind. */
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { OperatorError } from '#contract/command/failure.ts';
import { readNote } from '#ops/server/data-directory.ts';
import { type MeasuredSite, sessionsWith } from '#ops/server/installation/measured-site.ts';
import { environment } from '#ops/server/settings.ts';
import { createPrisma } from '#prisma/client.ts';
import { startEmbedded } from '#prisma/embedded/server.ts';
import { choosePort } from '#prisma/free-port.ts';
import { folderUntilExit } from '../judge/check-out.ts';
import type { Role } from './cpu-time.ts';
import { type Meter, openMeter } from './meter.ts';
import { type Dialect, readDialect } from './people/dialect.ts';
import type { Version } from './versions.ts';

export interface RunningSite extends Omit<MeasuredSite, 'databaseUrl'> {
  name: string;
  dialect: Dialect;
  meter: Meter;
  stop(): Promise<void>;
}

/** After a kill, every learner's request logs the same error. */
const mostLogLines = 30;

/**
 * `postgres`: who runs the database. The site supervises its built-in one. Another commit borrows one from us, because
 * its own might be a different build, which would spoil the comparison.
 */
export async function startSite({ name, root }: Version, postgres: 'built-in' | 'lent'): Promise<RunningSite> {
  const dataDir = folderUntilExit(join(tmpdir(), 'quorum-dojo-load-'));
  const [port, secret] = [await choosePort(), randomBytes(32).toString('hex')];
  const url = `http://127.0.0.1:${port}`;
  const directory = join(dataDir, 'postgres');
  const lent = postgres === 'lent' ? await startEmbedded({ directory, password: secret }) : undefined;
  const env = {
    ...process.env,
    // The operator's settings belong to their real installation.
    ...Object.fromEntries(Object.keys(environment.shape).map((setting) => [setting, undefined])),
    ...{ PORT: String(port), PUBLIC_URL: url, DATA_DIR: dataDir, DATABASE_URL: lent?.databaseUrl },
    ...{ AUTH_SECRET: secret, DAILY_BACKUPS: '0', LOG_LEVEL: 'error' },
  };
  // It stops when the IPC channel closes, however we end.
  const start = spawn(process.execPath, ['ops/start.ts'], { cwd: root, env, stdio: ['ignore', 'pipe', 2, 'ipc'] });
  const exited = once(start, 'exit');
  await new Promise<void>((resolve, reject) => {
    let logged = 0;
    createInterface(start.stdout!).on('line', (line) => {
      // Only the log's errors are of interest, and they must stay out of the figures on standard output.
      if (line.startsWith('{') && (logged += 1) <= mostLogLines) console.error(line);
      else if (line.startsWith('{') && logged === mostLogLines + 1)
        console.error(`Further errors of ${name} are left out.`);
      else if (line.startsWith('Ctrl-C stops')) resolve();
    });
    void exited.then(() => reject(new OperatorError(`${name} did not start; see the lines above.`)));
  });

  const roots = new Map<number, Role>([[start.pid!, 'supervisor']]);
  if (lent) roots.set(parseInt(readFileSync(join(directory, 'postmaster.pid'), 'utf8')), 'postgres');
  const [password, postgresPort] = ['postgres-password', 'postgres-port'].map((note) => readNote(dataDir, note));
  const builtInUrl = `postgresql://quorum_dojo:${password}@127.0.0.1:${postgresPort}/quorum_dojo`;
  const database = createPrisma(lent?.databaseUrl ?? builtInUrl);
  return {
    ...{ name, url, database, sessionOf: sessionsWith(secret), dialect: readDialect(root), meter: openMeter(roots) },
    async stop() {
      await database.$disconnect();
      start.kill('SIGTERM');
      await exited;
      await lent?.stop();
    },
  };
}
