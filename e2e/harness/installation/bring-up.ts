import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import type { InstallationUnderTest } from './installation.ts';

const root = join(import.meta.dirname, '../../..');

interface Options {
  /** See steady-nonce.ts. */
  steadyNonce?: boolean;
  /** An operator's variables. */
  settings?: Record<string, string>;
  withWorker?: boolean;
}

/**
 * Starts a new installation on free ports with its own data, and resolves once its site answers. It logs to
 * test-results/NAME.log.
 */
export async function bringUp(
  name: string,
  { steadyNonce = false, settings = {}, withWorker = true }: Options = {},
): Promise<{ installation: InstallationUnderTest; down(): Promise<void> }> {
  mkdirSync(join(root, 'test-results'), { recursive: true });
  const logFile = join(root, `test-results/${name}.log`);
  const log = openSync(logFile, 'w');
  const given = [JSON.stringify(settings)];
  if (steadyNonce) given.push('--steady-nonce');
  if (withWorker) given.push('--with-worker');
  const program = fork(join(root, 'e2e/harness/installation/installation.ts'), given, {
    // The caller's settings must not leak into this installation.
    env: { ...process.env, DATABASE_URL: '', AUTH_SECRET: '', SIGN_UP: '', TRUST_PROXY: '', HOST: '' },
    execArgv: [],
    stdio: ['ignore', log, log, 'ipc'],
  });
  const ended = once(program, 'exit');
  const told = await Promise.race([once(program, 'message'), ended.then(() => undefined)]);
  if (!told) throw new Error(`The installation under test did not come up; see ${logFile}.`);
  return {
    installation: told[0] as InstallationUnderTest,
    async down() {
      program.disconnect();
      await ended;
    },
  };
}
