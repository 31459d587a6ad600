import { expect, test } from 'vitest';
import { inNeitherRun, leftOutLines } from './test-gaps.ts';
import type { Run, TestFile } from './test-runs.ts';

const quick = { path: 'app/a.test.ts', text: '' };
const mixed = { path: 'ops/b.test.ts', text: "\ntest('it holds @slow')" };
const slow = { path: 'ops/c.test.ts', text: '// @slow' };

const afterSkipping = (run: Run, file: TestFile, title: string, hasReason = false) =>
  inNeitherRun(run, [file], { files: [file.path], skipped: [{ file: file.path, title, hasReason }] }).join('\n');

test('the check names a test file that the runner did not take', () => {
  const stray = { path: 'app/a.spec.ts', text: '' };
  expect(inNeitherRun('quick', [quick, stray, slow], { files: [quick.path], skipped: [] })).toEqual([
    'app/a.spec.ts: no runner takes this file. End its name in .test.ts.',
  ]);
});

test('the check names a test that is switched off, in the run that owns it', () => {
  expect(afterSkipping('quick', quick, 'it holds')).toMatch('app/a.test.ts › it holds: it is switched off');
  expect(afterSkipping('slow', slow, 'it holds')).toMatch('it is switched off');
  expect(afterSkipping('slow', mixed, 'it holds @slow')).toMatch('it is switched off');
});

test('the check names a slow test in a file that the slow run would not load', () => {
  expect(afterSkipping('quick', quick, 'it holds @go')).toMatch('its mark comes from another module');
});

test('the check accepts the other run’s tests, sweeps, and tests that this machine cannot run', () => {
  expect(afterSkipping('quick', mixed, 'it holds @slow')).toBe('');
  expect(afterSkipping('slow', mixed, 'it holds')).toBe('');
  expect(afterSkipping('quick', quick, 'it holds @full')).toBe('');
  expect(afterSkipping('quick', quick, 'it holds', true)).toBe('');
});

test('the quick run says what it left out, and which command runs it', () => {
  expect(leftOutLines([quick, { ...slow, path: 'e2e/d.spec.ts' }, mixed, slow])).toEqual([
    'Left out, for npm run test:slow:',
    '  the tests marked @slow, @go, @java or @rust, in 3 files (ops 2, e2e 1)',
    '  import rules, unused code, gofmt and go vet',
  ]);
});
