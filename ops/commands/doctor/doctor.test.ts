// @slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '#ops/build/root.ts';
import { diagnose, exitCodeOf, inWords, type Diagnosis } from './diagnosis.ts';
import { nodeRelease, nodeReleaseWords } from './node-release.ts';

const run = (file: string, args: string[], env: Record<string, string> = {}) =>
  spawnSync(process.execPath, [join(root, file), ...args], {
    env: { ...process.env, ...env },
    encoding: 'utf8',
  });

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-doctor-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** A machine on which `unshare` is refused, as in a container. */
function withoutNamespaces(): { PATH: string } {
  const folder = temporaryFolder();
  const refusing = '#!/bin/sh\necho "unshare: Operation not permitted" >&2\nexit 1\n';
  writeFileSync(join(folder, 'unshare'), refusing, { mode: 0o755 });
  return { PATH: `${folder}${delimiter}${process.env.PATH}` };
}

test(
  'the doctor names the protections that are missing without namespaces, and writes no data',
  { timeout: 120_000 },
  () => {
    const DATA_DIR = temporaryFolder();
    const { status, stdout } = run('ops/commands/doctor.ts', ['--json'], { ...withoutNamespaces(), DATA_DIR });
    const { walls } = JSON.parse(stdout) as Diagnosis;
    const open = walls.filter(({ holds }) => !holds);
    expect(walls.filter(({ name }) => name.startsWith('Python'))).toMatchObject(
      ['Python runs', 'Python’s guard', 'Python cut off', 'Python’s heap'].map((name) => ({ name, holds: true })),
    );
    expect(open.map(({ name }) => name)).toEqual(expect.arrayContaining(['Network namespace', 'Parser cut off']));
    expect(open.filter(({ remedy }) => !remedy)).toEqual([]);
    expect(status).toBe(2);
    expect(readdirSync(DATA_DIR)).toEqual([]);
  },
);

test('a correct solution passes on a machine without namespaces', { timeout: 120_000 }, () => {
  const solution = join(root, 'content/katas/idempotent-payments/solutions/plain.js');
  expect(
    run('ops/commands/grade.ts', ['idempotent-payments', solution, '--schedules', '20'], withoutNamespaces()),
  ).toMatchObject({ status: 0 });
});

test('the doctor refuses a flag that it does not know, in one line', { timeout: 120_000 }, () => {
  expect(run('ops/commands/doctor.ts', ['--mend'])).toMatchObject({
    status: 1,
    stderr: 'quorum-dojo: doctor takes only --json and --help, but got: --mend\n',
  });
});

const machine = { platform: 'linux', root: false, refusal: undefined } as const;

test('the doctor reports success if every sandbox protection holds', () => {
  const diagnosis = diagnose([{ name: 'No signals', holds: true, note: 'None.' }], machine);
  expect(exitCodeOf(diagnosis)).toBe(0);
  expect(inWords(diagnosis)).toContain('holds  No signals  None.');
});

test.each([
  [{ refusal: 'unshare: Operation not permitted' }, 'Allow user namespaces'],
  [{ refusal: 'setpriv is not installed' }, 'Install util-linux'],
  [{ platform: 'darwin' }, 'run the workers on Linux'],
] as const)('the doctor tells a machine with %o: %s', (differences, advice) => {
  const open = ['No signals', 'Network namespace'].map((name) => ({ name, holds: false, note: '' }));
  const words = inWords(diagnose(open, { ...machine, ...differences }));
  expect(words).toContain('No signals, Network namespace:');
  expect(words).toContain(advice);
});

test('the doctor names a Node.js that is older than the pinned release', () => {
  const old = nodeRelease('24.3.0');
  expect(nodeReleaseWords(old)).toContain(`Node.js 24.3.0 is older than the pinned ${old.pinned}`);
  expect(nodeRelease(old.pinned).older).toBe(false);
});
