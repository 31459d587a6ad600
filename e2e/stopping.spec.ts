/** A service manager knows only the `npm` process. Stopping or killing it must take down the whole installation. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sample } from '../contract/testing/depth.ts';
import { choosePort } from '../prisma/free-port.ts';
import { type NpmCommand, runNpm } from './harness/npm-command.ts';
import { expect, test } from './harness/test.ts';

const started = 'Ctrl-C stops everything.';
const sandboxed = expect.arrayContaining([expect.stringContaining('grader/sandbox/child/child.ts')]);

/** This asserts no speed: a stopping site waits for open requests, and a worker for its current jobs. */
const expectNothingLeft = (command: NpmCommand) =>
  expect.poll(() => command.processes(), { timeout: 60_000 }).toEqual([]);

/** Reads the `state` field of PostgreSQL's control file. 1 means "shut down", after a final checkpoint. */
const endOfPostgres = (dataDir: string) => readFileSync(join(dataDir, 'postgres/global/pg_control')).readUInt32LE(16);

const endings = [
  ['SIGTERM', 'told to stop'],
  ['SIGKILL', 'killed'],
] as const;

// The last test of this file also ends with SIGTERM.
for (const [signal, how] of sample(endings, ['SIGKILL'], ([signal]) => signal))
  test(`npm start, ${how}, leaves no process behind and the database shut down`, async () => {
    const dataDir = mkdtempSync(join(tmpdir(), 'quorum-dojo-stopping-'));
    const command = runNpm('start', {
      PORT: String(await choosePort()),
      DATA_DIR: dataDir,
      DATABASE_URL: '',
      BACKUP_DIR: '',
    });
    try {
      await command.printed(started);
      await expect.poll(() => command.processes(), { timeout: 60_000 }).toEqual(sandboxed);
      command.signal(signal);
      await expectNothingLeft(command);
      expect(endOfPostgres(dataDir)).toBe(1);
    } finally {
      command.clear();
      rmSync(dataDir, { recursive: true, force: true, maxRetries: 5 });
    }
  });

// It starts a second site and worker. The test above also stops both.
test('a site and a worker on machines of their own stop when npm is interrupted @full', async ({ installation }) => {
  const env = { DATABASE_URL: installation.databaseUrl, AUTH_SECRET: installation.authSecret, DAILY_BACKUPS: '0' };
  const site = runNpm('start:web', { ...env, PORT: String(await choosePort()) });
  const worker = runNpm('start:worker', { ...env, AUTH_SECRET: '' });
  const both = [site, worker];
  try {
    await Promise.all(both.map((command) => command.printed(started)));
    both.forEach((command) => command.signal('SIGINT'));
    await Promise.all(both.map(expectNothingLeft));
  } finally {
    both.forEach((command) => command.clear());
  }
});

// It starts a second installation. ops/keep-postgres.test.ts also restarts a dead server.
test('PostgreSQL is restarted when it is killed, and the site goes on without a restart of its own @full', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'quorum-dojo-stopping-'));
  const port = await choosePort();
  const command = runNpm('start', { PORT: String(port), DATA_DIR: dataDir, DATABASE_URL: '' });
  const status = async (path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).status;
  try {
    await command.printed(started);
    expect(await status('/api/health')).toBe(200);
    process.kill(parseInt(readFileSync(join(dataDir, 'postgres/postmaster.pid'), 'utf8'), 10), 'SIGKILL');
    await command.printed('PostgreSQL is running again.');
    await expect.poll(() => status('/api/health')).toBe(200);
    const checkpointer = command.processes().find((line) => line.includes('postgres: checkpointer'))!;
    process.kill(parseInt(checkpointer, 10), 'SIGKILL');
    await command.printed('was terminated by signal 9');
    await command.printed('ready to accept connections');
    expect(await command.printed(started)).not.toContain('The site exited');
    command.signal('SIGTERM');
    await expectNothingLeft(command);
    expect(endOfPostgres(dataDir)).toBe(1);
  } finally {
    command.clear();
    rmSync(dataDir, { recursive: true, force: true, maxRetries: 5 });
  }
});
