// @slow
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';

const failure = join(import.meta.dirname, 'failure.ts');
/** Runs a command of ours whose output goes through a pipe, as in continuous integration. */
async function run(main: string) {
  const source = `import { exitWith, OperatorError, runCommand } from ${JSON.stringify(failure)}; await runCommand(async () => { ${main} });`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', source], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const exited = new Promise((resolve) => child.once('exit', resolve));
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  return { code: await exited, stdout, stderr };
}

test('a command prints a long failure to its very end', async () => {
  const { code, stderr } = await run(`throw new OperatorError('line\\n'.repeat(400_000) + 'the reason');`);
  expect(code).toBe(1);
  expect(stderr.length).toBeGreaterThan(2_000_000);
  expect(stderr.trimEnd().split('\n').at(-1)).toBe('the reason');
});

test('a command’s last line arrives, however much it printed before', async () => {
  const { code, stdout } = await run(
    `console.log('line\\n'.repeat(400_000)); console.log('3 passed, 1 failed'); await exitWith(1);`,
  );
  expect(code).toBe(1);
  expect(stdout.trimEnd().split('\n').at(-1)).toBe('3 passed, 1 failed');
});

test.each([
  [
    `Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', path: '/srv/data' })`,
    'the disk that holds /srv/data is full',
  ],
  [`new Error('PostgreSQL exited:\\nFATAL: could not write lock file: No space left on device')`, 'the disk is full'],
])('a full disk gets one line and no stack: %s', async (error, words) => {
  expect(await run(`throw ${error};`)).toMatchObject({
    code: 1,
    stderr: `quorum-dojo: ${words}; free up space, then try again.\n`,
  });
});
