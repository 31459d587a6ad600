import { expect, test } from 'vitest';
import { chooseTests } from './test-choice.ts';

const files = ['e2e/backup.spec.ts', 'ops/server/backup/disk.database.test.ts', 'ops/server/lock.test.ts'];

test('a run without names covers everything', () => {
  expect(chooseTests([], files)).toEqual({ kind: 'everything' });
});

test('a name chooses unit and browser tests alike', () => {
  expect(chooseTests(['backup'], files)).toEqual({ kind: 'part', unit: [files[1]], browser: [files[0]] });
});

test('paths that overlap choose each file once', () => {
  expect(chooseTests(['./ops/', 'lock'], files)).toEqual({ kind: 'part', unit: files.slice(1), browser: [] });
});

test('a name that matches nothing is an error, even beside one that matches', () => {
  expect(() => chooseTests(['lock', 'paxos'], files)).toThrow('no test file has "paxos" in its path');
});
