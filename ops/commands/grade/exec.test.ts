import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeRequestSchema } from '#contract/judge/request.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { kataFile, wrapping } from '#grader/exec/testing/commands.ts';
import { isAlive, scratchFile, withChild } from '#grader/exec/testing/grading.ts';
import { root } from '#ops/build/root.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import { programRequestOf } from './exec.ts';
import { UsageError } from './exit-code.ts';
import { readCommand } from './read-command.ts';

test('grade --exec refuses a kata without a facade', () => {
  expect(() => programRequestOf({ kata: 'outage-postmortem', command: 'true' })).toThrow(UsageError);
});

const cli = join(root, 'ops/commands/grade.ts');

const grade = (...args: string[]): Promise<{ code: number; stdout: string; stderr: string }> =>
  new Promise((resolve) => {
    execFile(process.execPath, [cli, ...args], (error, stdout, stderr) =>
      resolve({ code: error ? Number(error.code) : 0, stdout, stderr }),
    );
  });

test('grade --exec reports the failure, the missing sandbox and how to repeat the run @slow', async () => {
  const { code, stdout } = await grade('raft-election', '--exec', "echo 'no compiler' >&2; exit 4");
  expect(code).toBe(1);
  expect(stdout).toMatch(/^○ Crashed: Your program exited with code 4/);
  expect(stdout).toContain('The end of its standard error:\n  no compiler\n');
  expect(stdout).toContain('without a sandbox. Nothing is recorded');
  const [, seed] = /· seed (\d+) ·/.exec(stdout)!;
  expect(stdout).toContain(`grade -- raft-election --exec 'echo '\\''no compiler'\\'' >&2; exit 4' --seed ${seed}\n`);
});

test('grade --exec --json prints a replayable pass, and names the unchecked rule separately @full', async () => {
  const command = wrapping('idempotent-payments', kataFile('idempotent-payments', 'solutions/plain.js'));
  const { code, stdout, stderr } = await grade('idempotent-payments', '--exec', command, '--json');
  expect([code, JSON.parse(stdout).kind]).toEqual([0, 'passed']);
  expect(stderr).toMatch(/Not checked, because the judge has no source: .*handler-under-30-lines/);
  const again = await grade('--exec', command, '--replay', scratchFile('verdict.json', stdout));
  expect(again).toMatchObject({ code: 0, stdout: expect.stringMatching(/^● Replayed[^]*stale-claim-recovered/) });
  expect(again.stderr).not.toContain('suite has changed');
});

test.each(byDepth(['SIGKILL'], ['SIGKILL', 'SIGINT', 'SIGTERM', 'SIGHUP']) as NodeJS.Signals[])(
  'grade --exec leaves no process and no file after %s @slow',
  async (signal) => {
    const file = scratchFile('pid');
    const args = [cli, 'raft-election', '--exec', `${withChild(file)}; wait`];
    const child = spawn(process.execPath, args, { env: { ...process.env, TMPDIR: dirname(file) }, stdio: 'ignore' });
    await expect.poll(() => readFileSync(file, 'utf8'), { timeout: 60_000 }).toMatch(/\d\n/);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual(signal === 'SIGKILL' ? [null, signal] : [130, null]);
    await expect.poll(() => isAlive(readFileSync(file, 'utf8').trim()), { timeout: 60_000 }).toBe(false);
    expect(readdirSync(dirname(file))).toEqual(['pid']);
  },
);

test.each([
  [['raft-election', '--exec', 'java', 'Raft.java'], 'Put its whole command in quotes'],
  [['raft-election', '--exec', ' '], '--exec needs a command'],
  [['--exec', 'true'], 'Usage:'],
  [['raft', '--exec', 'true'], 'Cannot grade kata "raft"'],
  [['raft-election', '--exec', 'true', '--part', 'process'], 'has no part'],
])('grade --exec refuses %j', async (args, words) => {
  await expect(readCommand(args)).rejects.toThrow(words);
});

test('a shell reads each quoted word as it was', () => {
  const words = ['a b', "it's", '$HOME `id` "x" \\', '', '*', '~', 'a=b', 'two\nlines', '--exec=./node'];
  const printed = execFileSync('sh', ['-c', `printf '%s|' ${words.map(shellWord).join(' ')}`], { encoding: 'utf8' });
  expect(printed).toBe(`${words.join('|')}|`);
});

test('a request to a site’s judge cannot carry a command', () => {
  const request = { kata: 'raft-election', language: 'javascript', source: '' };
  expect(gradeRequestSchema.parse({ ...request, command: 'true', exec: 'true' })).toEqual(request);
});
