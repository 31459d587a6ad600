/** What the tests of `gradeProgram` share. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { programRequestOf } from '#ops/commands/grade/exec.ts';
import { shellWord } from '#ops/commands/help/shell-word.cjs';
import type { ExecRequest } from '#ops/commands/grade/read-command.ts';
import { gradeProgram } from '../grade-program.ts';

export const grade = (request: ExecRequest, options?: Parameters<typeof gradeProgram>[1]) =>
  gradeProgram(programRequestOf({ seed: 7, ...request }), options);

/** A file that lasts as long as the test. Its path has a space. */
export function scratchFile(name: string, text = ''): string {
  const folder = mkdtempSync(join(tmpdir(), 'exec test '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Shell commands that start a child which ignores its input and polite signals, and write its id to `file`. */
export const withChild = (file: string): string => `trap '' INT TERM; tail -f /dev/null & echo $! >${shellWord(file)}`;

/** A zombie is dead, but a container may have nobody to reap it. */
export const isAlive = (pid: string): boolean =>
  new RegExp(`^ *${pid} +[^Z ]`, 'm').test(execFileSync('ps', ['-A', '-o', 'pid=,stat='], { encoding: 'utf8' }));
