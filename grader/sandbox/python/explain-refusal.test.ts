/** What a learner reads about pasted, saved or incomplete Python. @slow */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import type { Language } from '#contract/language/languages.ts';
import { judge } from '../testing/shared-judge.ts';

const raft = suiteFiles().find(({ slug }) => slug === 'raft-election')!;
const payments = suiteFiles().find(({ slug }) => slug === 'idempotent-payments')!;

const grade = (source: string, language: Language = 'python') =>
  judge.grade({ kata: raft.slug, language, source, schedules: 2 });
const solution = (file: string): string =>
  readFileSync(join(dirname(dirname(raft.suiteFile)), 'solutions', file), 'utf8');
const plain = 'class Node:\n    def start(self):\n        pass\n';
const fence = '```';

test('a file with a byte order mark, a coding line, tabs and CRLF passes', async () => {
  const saved = `\uFEFF# coding: cp1252\n${solution('figure-two.py')}`.replaceAll('    ', '\t');
  expect(await grade(saved.replaceAll('\n', '\r\n'))).toMatchObject({ kind: 'passed' });
});

test.each([
  ['a Markdown fence', `Mine:\n${fence}python\n${plain}${fence}`, 'Remove the fence lines', { line: 2 }],
  ['a fence in a docstring', `"""\n${fence}\n"""\n)`, "SyntaxError: unmatched ')'.", { line: 4 }],
  ['curly quotes', `x = "😀", “a”`, 'Replace curly quotation marks', { line: 1, column: 11 }],
  ['non-breaking spaces', plain.replaceAll('    ', '\u00A0'.repeat(4)), 'with a plain space', { line: 2 }],
  ['mixed indentation', 'class Node:\n        a = 1\n\tb = 2\n', 'Indent every line with spaces only.', { line: 3 }],
  ['a wholly indented paste', plain.replaceAll(/^/gm, '  '), 'press Shift+Tab', { line: 1 }],
  ['prompts', '>>> class Node:\n...     pass\n', 'Remove the prompts', { line: 1 }],
  ['half a surrogate pair', '\r# \uD800', 'Delete the invisible character', { line: 2, column: 3 }],
  ['NUL', '# \0', 'Delete the invisible character', { line: 1, column: 3 }],
  ['nothing', ' \n', 'Your code is empty.', {}],
  ['JavaScript', solution('plain.js'), 'This looks like TypeScript, but it was submitted as Python.', {}],
  ['a name in the wrong case', 'class node: ...', 'must define a class named Node. Rename node to Node.', {}],
  ['a class inside a function', 'def main():\n    class Node: ...', 'Define it at the top level', {}],
])('Python with %s is rejected with advice', async (_, source, words, position) => {
  const message = expect.stringContaining(words) as string;
  expect(await grade(source)).toMatchObject({ kind: 'rejected', message, ...position });
});

test('a rejection explains that Python’s exports do not take JavaScript’s names', async () => {
  const source = 'async def handlePayment(request, environment): ...\nschema = ""\nfailureModes = []\n';
  expect(await judge.grade({ kata: payments.slug, language: 'python', source })).toMatchObject({
    reason: 'missing-export',
    message:
      'Your code must define a function named handle_payment and a list named failure_modes. Rename handlePayment to handle_payment.',
  });
});

test('a rejection recognises Python that was submitted as TypeScript', async () => {
  expect(await grade(solution('figure-two.py'), 'typescript')).toMatchObject({
    kind: 'rejected',
    message: expect.stringContaining('This looks like Python, but it was submitted as TypeScript.') as string,
  });
});
