// @slow
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { root } from '#ops/build/root.ts';
import { commandFile, run, startedFolder } from './testing/commands.ts';

const register = join(root, 'content/katas/quorum-register');

const loneNode = `export class Node {
  value = null;
  constructor(environment) { this.environment = environment; }
  read(request) { console.log('reads', this.value); this.environment.reply(request, this.value); }
  write(request, value) { this.value = value; this.environment.reply(request, null); }
  receive() {}
}`;

test('grade leads a learner from step to step, and a slip moves no step back', async () => {
  using folder = await startedFolder('quorum-register', 'typescript');
  const file = join(folder.path, 'solution.ts');
  const starter = readFileSync(file);
  const grade = (...args: string[]) =>
    run(folder.path, ['grade', ...args], { QUORUM_DOJO_URL: 'https://dojo.test/katas' });

  const first = await grade();
  expect(first.code).toBe(1);
  expect(first.stdout).toMatch(/^◌ 0 of 8 steps passed\.[^]*\nStep 1 of 8: Keep one value\n\n {2}You are building/);

  writeFileSync(file, loneNode);
  const { stdout } = await grade();
  expect(stdout).toMatch(/^● 1 of 8 steps passed\. This is what goes wrong without step 2\.\n\nA read returned/);
  expect(stdout).toMatch(/Your code printed:\n {2}node \d+ at \d+: reads null\n/);
  expect(stdout).toMatch(/Step 2 of 8: Store on every node\n\n {2}Compare where[^]*Write a method/);
  expect(stdout).toContain('open verdict.json at https://dojo.test/viewer.');
  const saved = readFileSync(join(folder.path, 'verdict.json'), 'utf8');
  expect(JSON.parse(saved)).toMatchObject({ kind: 'failed', language: 'typescript', source: loneNode });
  expect((await grade('--replay', 'verdict.json')).stdout).toMatch(/^○ Failed: this schedule/);
  expect(readFileSync(join(folder.path, 'verdict.json'), 'utf8')).toBe(saved);

  writeFileSync(file, starter);
  expect((await grade()).stdout).toMatch(/^○ 0 of 8 steps passed\. An edit broke step 1[^]*\nStep 2 of 8/);

  copyFileSync(join(register, 'solutions/two-phases.ts'), file);
  expect(await grade()).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^● 8 of 8 steps passed\.\n\n● Passed[^]*submit\n$/),
  });
});

test('the lesson names the author’s mistake, from anywhere within the folder', async () => {
  const mutant = parseFolder(readFolder(register)).mutants.find(({ file }) => file === 'no-write-back.ts')!;
  using folder = await startedFolder('quorum-register', 'typescript');
  writeFileSync(join(folder.path, 'solution.ts'), mutant.source);
  mkdirSync(join(folder.path, 'notes'));
  const { stdout } = await run(join(folder.path, 'notes'), ['grade', '--seed', '1']);
  expect(stdout).toMatch(/\nCause: .+ \([a-z-]+\)[^]*open \.\.\/verdict\.json at \/viewer/);
});

test('a hand-built kata’s lesson speaks its language @full', async () => {
  using folder = await startedFolder('election-on-etcd', 'python');
  const { stdout } = await run(root, ['grade', folder.path]);
  expect(stdout).toMatch(/^◌ 0 of \d+ steps passed[^]*\nStep 1 of \d+: [^]*lease_grant/);
});

test('grade --watch grades each save, even one that renames, until it is stopped', async () => {
  using folder = await startedFolder('quorum-register', 'javascript');
  const watching = spawn(process.execPath, [commandFile('grade'), '--watch'], { cwd: folder.path });
  let output = '';
  for (const stream of [watching.stdout, watching.stderr]) stream.on('data', (chunk) => (output += chunk));
  try {
    await expect.poll(() => output, { timeout: 100_000 }).toMatch(/Step 1 of 8[^]*Watching solution\.js/);
    writeFileSync(join(folder.path, 'saved'), loneNode);
    renameSync(join(folder.path, 'saved'), join(folder.path, 'solution.js'));
    await expect.poll(() => output, { timeout: 100_000 }).toMatch(/Step 2 of 8[^]*Watching/);
    expect(output.match(/steps passed/g)).toHaveLength(2);
  } finally {
    watching.kill('SIGINT');
  }
  expect(await once(watching, 'exit')).toEqual([130, null]);
});
