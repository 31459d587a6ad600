// @slow
/** A service manager knows only the `npm` process. Stopping or killing it must take down the whole installation. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { choosePort } from '#prisma/free-port.ts';
import { runNpm } from './harness/installation/npm-command.ts';
import { expectNothingLeft, started } from './harness/installation/npm-start.ts';
import { expect, test } from './harness/test.ts';

// It starts a second installation. first-start.spec.ts kills npm, which ends the same processes.
test('stopping npm start leaves no process behind, and shuts the database down @full', ({ newInstallation }) =>
  newInstallation.expectCleanEnd('SIGTERM'));

// It starts a second site and worker. first-start.spec.ts also stops both.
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

// It starts a second installation. ops/server/keep-running.test.ts also restarts a dead server.
test('PostgreSQL is restarted when it is killed, and the site goes on without a restart of its own @full', async ({
  newInstallation: { command, url, dataDir, expectCleanEnd },
}) => {
  const status = async (path: string) => (await fetch(`${url}${path}`)).status;
  expect(await status('/api/health')).toBe(200);
  process.kill(parseInt(readFileSync(join(dataDir, 'postgres/postmaster.pid'), 'utf8'), 10), 'SIGKILL');
  await command.printed('PostgreSQL is running again.');
  await expect.poll(() => status('/api/health')).toBe(200);
  const checkpointer = command.processes().find((line) => line.includes('postgres: checkpointer'))!;
  process.kill(parseInt(checkpointer, 10), 'SIGKILL');
  await command.printed('was terminated by signal 9');
  await command.printed('ready to accept connections');
  expect(await command.printed(started)).not.toContain('The site exited');
  await expectCleanEnd('SIGTERM');
});
