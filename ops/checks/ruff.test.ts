import { join } from 'node:path';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { root } from '../build/root.ts';
import { loadRuff } from './ruff.ts';

const ruff = loadRuff(readFileSync(join(root, 'ruff.toml'), 'utf8'), 80);
const driver = 'content/katas/a/python/driver.py';
const starter = 'content/katas/a/starter.py';

test('an unused import is a problem in a driver, but not in a starter', () => {
  expect(ruff.lint(driver, 'import json\n')).toEqual([`${driver}:1:8: F401 \`json\` imported but unused`]);
  expect(ruff.lint(starter, 'import json\n')).toEqual([]);
});

test('a line of 100 columns fits a driver, and is wrapped in a starter', () => {
  const source = `print("${'a'.repeat(44)}", "${'b'.repeat(44)}")\n`;
  expect(ruff.format(driver, source)).toBe(source);
  expect(ruff.format(starter, source)).toMatch(/^print\(\n/);
});

test('Ruff reports a syntax error, and leaves that file unformatted', () => {
  expect(ruff.lint(driver, 'x = = 1\n')[0]).toContain(`${driver}:1:5: invalid-syntax`);
  expect(ruff.format(driver, 'x = = 1\n')).toBe('x = = 1\n');
});

test('Ruff skips hostile programs, but checks drivers', () => {
  expect(['grader/sandbox/hostile/python/a.py', driver].map((file) => ruff.isExempt(file))).toEqual([true, false]);
});
