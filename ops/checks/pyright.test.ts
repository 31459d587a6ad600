// @slow
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listTypeProblems } from './pyright.ts';

/** Checks a project in a process whose clock gains ten seconds at each reading. */
function checkSlowly(source: string, config: object = {}): string[] {
  const project = mkdtempSync(join(tmpdir(), 'quorum-dojo-pyright-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  const write = (name: string, text: string) => writeFileSync(join(project, name), text);
  write('pyrightconfig.json', JSON.stringify({ typeCheckingMode: 'standard', ...config }));
  write('program.py', source);
  // The checker never calls fewer than 50 files slow.
  for (let index = 0; index < 60; index++) write(`module_${index}.py`, '');
  write('clock.cjs', 'let ms = Date.now(); Date.now = () => (ms += 10_000);');
  return listTypeProblems(project, ['--require', join(project, 'clock.cjs')]);
}

test('right types pass on a machine that lists files slowly', () => {
  expect(checkSlowly('count: int = 1\n')).toEqual([]);
});

test('a wrong type, a warning and a wrong setting still fail there', () => {
  expect(checkSlowly('count: int = "one"\n')).toEqual([expect.stringMatching(/program\.py:1.*1 error/s)]);
  expect(checkSlowly('1 == 2\n')).toEqual([expect.stringContaining('1 warning')]);
  expect(checkSlowly('', { pythonVersion: 'newest' })).toEqual([expect.stringContaining('pythonVersion')]);
});
