/**
 * Runs the installation under test as its own process: a real site, worker and PostgreSQL, on free ports with their own
 * data. It sends its parent one message with the details, and stops when the IPC channel closes.
 */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeAddedLanguages } from '#contract/command/added-languages.ts';
import { isLeftOut } from '#ops/checks/test-needs.ts';
import { goStateOf } from '#ops/server/installation/added-go.ts';
import { startInstallation } from '#ops/server/installation/installation.ts';
import { readSettings } from '#ops/server/settings.ts';
import { choosePort } from '#prisma/free-port.ts';

export interface InstallationUnderTest {
  url: string;
  databaseUrl: string;
  authSecret: string;
  dataDir: string;
  /** A file with the worker's pid, rewritten each time it starts. */
  workerPidFile: string;
}

const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-e2e-'));
const given = JSON.parse(process.argv[2]!) as Record<string, string>;
const port = given['PORT'] ?? (await choosePort());
const url = `http://127.0.0.1:${port}`;
// One test uses it at a time, and each further slot would load and warm all the suites again.
const settings = readSettings({
  PORT: String(port),
  PUBLIC_URL: url,
  DATA_DIR: join(folder, 'data'),
  JUDGE_CHILDREN: '1',
  ...given,
});
const workerPidFile = join(folder, 'worker.pid');

// Adding Go without its toolchain would raise a warning.
const hasGo = !isLeftOut('go') && goStateOf({ ...settings, addedLanguages: 'go' }).kind === 'ready';
mkdirSync(settings.dataDir, { mode: 0o700 });
writeAddedLanguages(settings.dataDir, hasGo ? ['go'] : []);

if (process.argv.includes('--steady-nonce'))
  process.env.NODE_OPTIONS = `${process.env.NODE_OPTIONS ?? ''} --import=${import.meta.resolve('./steady-nonce.ts')}`;

const installation = await startInstallation({
  settings,
  mode: 'production',
  parts: process.argv.includes('--with-worker') ? ['web', 'worker'] : ['web'],
  pageProcesses: 1,
  log: (line) => console.log(line),
  onProcess: (part, pid) => part === 'worker' && writeFileSync(workerPidFile, String(pid)),
});
const { databaseUrl, authSecret } = installation;
process.send!({
  url,
  databaseUrl,
  authSecret,
  dataDir: settings.dataDir,
  workerPidFile,
} satisfies InstallationUnderTest);

await once(process, 'disconnect');
await installation.stop();
rmSync(folder, { recursive: true, force: true });
process.exit(0);
