// @slow
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { wrapping } from './testing/commands.ts';
import { scratchFile } from './testing/grading.ts';

/** V8 begins a collection at once, and nothing hurries it on, so one is under way whenever the thread ends. */
const alwaysCollecting = [
  '--incremental-marking-hard-trigger=1',
  '--no-concurrent-marking',
  '--no-incremental-marking-task',
];

test('a folder kata’s verdict arrives although its thread ends during a garbage collection', () => {
  const kata = 'quorum-register';
  const source = 'export class Node { constructor() { throw new Error("Mine"); } read() {} write() {} receive() {} }';
  const command = wrapping(kata, scratchFile('throws.js', source));
  const grade = join(import.meta.dirname, '../../ops/commands/grade.ts');
  const args = [...alwaysCollecting, grade, kata, '--exec', command, '--seed', '1', '--json'];
  const { status, signal, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect({ status, signal }).toEqual({ status: 1, signal: null });
  expect(JSON.parse(stdout)).toMatchObject({ kind: 'crashed', error: expect.stringContaining('Mine') });
});
