import { afterAll, describe, expect, test } from 'vitest';
import { admit } from './javascript/engine.ts';
import { sharedParser } from './javascript/parser.ts';
import { pasteMistake } from './paste-mistakes.ts';

afterAll(() => sharedParser.stop());

const admitted = (source: string, language: 'typescript' | 'javascript' = 'javascript') =>
  admit(source, language, { total: 'function' });
const saying = (words: string, more = {}) => ({ kind: 'rejected', message: expect.stringContaining(words), ...more });
const plain = 'export function total(a, b) {\n  return a + b;\n}\n';
const fence = '```';

describe.each(['\n', '\r\n', '\r'])('lines that end in %j', (ending) => {
  test.each([
    ['around the code', `${fence}js\n${plain}${fence}\n`, 1],
    ['around code with a template', `${fence}\n${plain}const a = \`b c\`;\n${fence}`, 1],
    ['inside a chat message', `Here is mine:\n\n${fence}ts\n${plain}${fence}\nDoes it work?`, 3],
    ['of tildes', `~~~js\n${plain}~~~`, 1],
    ['after a byte-order mark', `\uFEFF${fence}js\n${plain}${fence}`, 1],
    ['left at the start', `${fence}js\n${plain}`, 1],
    ['left at the end', `${plain}${fence}`, 4],
  ])('a rejection names a Markdown fence %s, with its line', async (_, source, line) => {
    expect(await admitted(source.replaceAll('\n', ending))).toMatchObject(saying('Markdown code fence', { line }));
  });

  test('an import is reported on its own line', async () => {
    expect(await admitted(`${plain}import 'fs';`.replaceAll('\n', ending))).toMatchObject({
      reason: 'import',
      line: 4,
    });
  });
});

test.each([
  [`javascript\nCopy code\n${plain}`, 'label of a Copy button'],
  [plain.replaceAll(/^(?=.)/gm, (_, at) => ` ${plain.slice(0, at).split('\n').length}  `), 'line numbers'],
])('a rejection names text that a web page added to copied code: %j', async (source, words) => {
  expect(await admitted(source)).toMatchObject(saying(words));
});

test('Python’s `import copy` is not taken for a Copy button', () => {
  expect(pasteMistake('import copy\nimport logging\n')).toBeUndefined();
});

test('a fence in a comment is not blamed for anything', async () => {
  const commented = `/*\n${fence}js\ntotal(1, 2)\n${fence}\n*/\n${plain}`;
  expect(await admitted(commented)).toMatchObject({ kind: 'admitted' });
  expect(await admitted(`${commented})`)).toMatchObject({ message: 'Unexpected ")".', line: 9 });
});

test.each([
  ['module.exports = { total };', 'javascript'],
  ['exports.total = total;', 'javascript'],
  ['module.exports.total = total;', 'typescript'],
  ["if (typeof module !== 'undefined') module.exports = { total };", 'javascript'],
  ["import type { A } from './api';\nmodule.exports = { total };", 'typescript'],
  ['export const other = 1;\nexports.total = total;', 'javascript'],
  ['export = { total };', 'typescript'],
] as const)('a rejection recognises CommonJS in %j', async (exporting, language) => {
  expect(await admitted(`function total() {}\n${exporting}`, language)).toMatchObject(
    saying('CommonJS (module.exports) does not work here: write export function total.'),
  );
});

test.each([
  `import type { A } from './api';\n${plain}`,
  `interface A { b: number }\n${plain}`,
  `enum Role { Leader }\n${plain}`,
  `class A { private b = 1 }\n${plain}`,
  'export function total(a: number) { return a!; }',
  'function notExportedYet(a: number) {}',
  `let alsoBrokenBelow: number;\n${plain})`,
])('a rejection recognises TypeScript that was submitted as JavaScript: %j', async (source) => {
  expect(await admitted(source)).toMatchObject(saying('This looks like TypeScript', { reason: 'syntax', line: 1 }));
});

test.each(['const a = ;', 'if (a { }', 'let a; let a;', 'await 1;'])(
  'a plain syntax error is not called TypeScript: %s',
  async (slip) => {
    expect(await admitted(`${slip}\n${plain}`)).toMatchObject({
      reason: 'syntax',
      message: expect.not.stringContaining('TypeScript'),
    });
  },
);

test.each([
  ['Your code is empty.', '\uFEFF \r\n'],
  ['UTF-16', Buffer.from(`\uFEFF${plain}`, 'utf16le').toString()],
  ['UTF-16', Buffer.from(plain, 'utf16le').swap16().toString()],
  ['rich text', `{\\rtf1\\ansi ${plain}}`],
  ['This is HTML', `<!DOCTYPE html><pre>${plain}</pre>`],
  ['a PDF', '%PDF-1.7\n'],
  ['a Word document', 'PK\u0003\u0004\u0014\u0000'],
  ['curly quotation marks', 'const é = ‘a’;'],
  ['plain minus sign', 'const a = 2 – 1;'],
  ['three full stops', 'const a = […b];'],
  ['full-width character with ";"', 'const a = 1；'],
  ['invisible character', 'const to\u200Btal = 1;'],
  ['terminal colour codes', '\u001B[35mconst\u001B[0m a = 1;'],
  ['wrong encoding', 'const z\uFFFDhler = 1;'],
])('the message names the cause: %s', async (words, source) => {
  expect(await admitted(source)).toMatchObject(saying(words));
});

test('a hashbang may follow a byte-order mark', async () => {
  expect(await admitted(`\uFEFF#!/usr/bin/env node\n${plain}`)).toMatchObject({ kind: 'admitted' });
});
