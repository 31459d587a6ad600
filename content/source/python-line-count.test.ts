import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { countPythonLines, ruffIsSound, startRuff } from './python-line-count.ts';

const binary = 'node_modules/@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm';
startRuff(readFileSync(binary));

const long = 'def pay(a):\n    a(1)\n    a(2)\n';

test.each<[string, string, number | string]>([
  ['decorators and nested functions count', '@a\nasync def pay(a):\n  def b():\n    a(1)\n  b()\nb = 1\n', 5],
  ['comments and docstrings do not count', 'def pay(a):\n  """é\n  b"""\n\n  # c\n  a("""\n  # d\n  """)\n', 4],
  ['Ruff splits statements and rejoins lines', 'def pay(\na,\n): a(1); a(\n2,\n)\n', 3],
  ['no comment switches Ruff off', '# fmt: off\ndef pay(a):\n  a(1); a(2)  # fmt: skip\n', 3],
  ['tabs, CRLF and a mark change nothing', '\uFEFFdef pay(a):\r\n\ta(1)\r\n', 2],
  ['the last definition counts', `${long}def pay(a):\n  a(1)\n`, 2],
  ['a definition that may never run hides nothing', `${long}if a:\n  def pay(a):\n    a(1)\n`, 3],
  ['an assignment counts whole', `${long}pay: A = a("""\nb\nc\nd""")\n`, 4],
  ['another name for a function counts as that function', `${long}b: A = pay\npay = b\ndef b(): pass\n`, 3],
  ['a name that stands for itself ends the search', 'pay = pay\n', 1],
  ['a method of that name is not the function', 'class A:\n  def pay(a):\n    a(1)\n', 'absent'],
  ['a syntax error is reported', 'def pay(:\n', 'unformattable'],
])('%s', (_, source, expected) => {
  const count = countPythonLines(source, 'pay');
  expect(count.kind === 'counted' ? count.lines : count.kind).toBe(expected);
  expect(ruffIsSound()).toBe(true);
});

// In a process of its own, because it leaves Ruff unusable.
test('nesting that overflows the stack is refused, and the process asks to be replaced', async () => {
  const script = `const { countPythonLines, ruffIsSound, startRuff } = await import('./content/source/python-line-count.ts');
    startRuff(fs.readFileSync('${binary}'));
    console.log(countPythonLines('a = ' + '['.repeat(30_000) + ']'.repeat(30_000), 'a').kind, ruffIsSound());`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', script]);
  expect(stdout.trim()).toBe('unformattable false');
});
