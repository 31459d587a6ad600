import { expect, test } from 'vitest';
import { chooseTests } from './test-choice.ts';

const spec = { path: 'e2e/backup.spec.ts', text: '' };
const slow = { path: 'ops/server/backup/disk.database.test.ts', text: "// @slow\ntest('it builds @go')" };
const quick = { path: 'ops/server/lock.test.ts', text: '' };
const choose = (...args: string[]) => chooseTests(args, [spec, slow, quick]);
const checksOf = (...args: string[]) => choose(...args).checks.map(({ name }) => name);

test('the quick and the slow run each load their own files, and the full run loads all', () => {
  expect(choose()).toMatchObject({ run: 'quick', isFull: false, unit: [quick], browser: [spec] });
  expect(choose('--slow')).toMatchObject({ run: 'slow', isFull: false, unit: [slow], browser: [spec] });
  expect(choose('--full')).toMatchObject({ run: undefined, isFull: true, unit: [slow, quick], browser: [spec] });
});

test('the two runs share out the static checks, and only the slow one checks Go', () => {
  expect(checksOf()).toEqual(['format', 'Python’s types, lint and format', 'types and lint']);
  expect(checksOf('--slow')).toEqual(['import rules', 'unused code', 'gofmt and go vet']);
  expect(checksOf('--full')).toEqual([...checksOf(), ...checksOf('--slow')]);
});

test('a name chooses unit and browser tests alike, slow ones too, and no static check', () => {
  expect(choose('backup')).toMatchObject({ run: undefined, checks: [], unit: [slow], browser: [spec] });
});

test('the slow run takes only the slow files of a name', () => {
  expect(choose('--slow', 'backup')).toMatchObject({ run: 'slow', unit: [slow], browser: [] });
  expect(() => choose('--slow', 'lock')).toThrow('no slow test file has "lock" in its path');
});

test('a run prepares Go only if one of its tests may need it', () => {
  for (const args of [[], ['lock']]) expect(choose(...args).tools).toEqual([]);
  for (const args of [['--slow'], ['--full'], ['disk']]) expect(choose(...args).tools).toEqual(['go']);
});

test('paths that overlap choose each file once', () => {
  expect(choose('./ops/', 'lock')).toMatchObject({ unit: [slow, quick], browser: [] });
});

test('a name that matches nothing is an error, even beside one that matches', () => {
  expect(() => choose('lock', 'paxos')).toThrow('no test file has "paxos" in its path');
});
