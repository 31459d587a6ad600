import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** Runs a script with a clock that stands still. `screen` is what a terminal would show of both streams at the end. */
function run(script: string, { isTTY = true, TERM = 'xterm', redirect = '2>&1' } = {}) {
  const program = `
    for (const stream of [process.stdout, process.stderr]) Object.assign(stream, { isTTY: ${isTTY}, columns: 60 });
    performance.now = () => 0;
    const { beginStep } = require('./progress.cjs');
    const { log } = console;
    ${script}`;
  const { stdout, signal } = spawnSync('/bin/sh', ['-c', `exec "$0" -e "$1" ${redirect}`, process.execPath, program], {
    cwd: import.meta.dirname,
    env: { ...process.env, TERM },
    encoding: 'utf8',
  });
  return { stdout, signal, screen: stdout.split('\n').map((line) => line.split('\r\x1b[K').at(-1)) };
}

const twoSteps = `
  const fetching = beginStep('Fetching a program into a folder with a long name', log);
  const testing = beginStep('Testing', log, { announces: false });
  testing.detail('312 tests');
  process.stdout.write('A line ');
  log('in two parts.');
  fetching.end();
  testing.end('Tested.');`;
const finished = [
  'A line in two parts.',
  'Fetching a program into a folder with a long name took 0.0 s.',
  'Tested.',
  '',
];

test('a terminal shows all steps in one line that fits, and other output stays whole', () => {
  const { stdout, screen } = run(twoSteps);
  expect(stdout).toContain('Fetching a program into a…, 0 s · Testing, 312 tests, 0 s');
  expect(screen).toEqual(finished);
});

test('the line that updates stays off standard output', () => {
  expect(run(twoSteps, { redirect: '' }).stdout).toBe(finished.join('\n'));
});

test.each([{ isTTY: false }, { TERM: 'dumb' }])('a log gets one plain line per step, with %o', (options) => {
  const { stdout } = run(twoSteps, options);
  expect(stdout).toBe('Fetching a program into a folder with a long name …\nA line in two parts.\nTested.\n');
});

const interrupt = 'const alive = setInterval(() => {}, 1000); process.kill(process.pid, "SIGINT");';

test.each([
  ['an exit', 'process.exit(1)', null],
  ['Ctrl-C', interrupt, 'SIGINT'],
  ['a Ctrl-C that the command handles', `process.once('SIGINT', () => clearInterval(alive)); ${interrupt}`, null],
])('%s erases the line, and ends the command as usual', (_, script, signal) => {
  expect(run(`beginStep('Building', log); ${script}`)).toMatchObject({ screen: [''], signal });
});
