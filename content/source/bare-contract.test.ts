/** Each language's own tokeniser checks the scanner, on every contract. For Go, the editor's stands in. */
import { readFileSync } from 'node:fs';
import { PositionEncoding, Workspace } from '@astral-sh/ruff-wasm-web';
import ts from 'typescript';
import { expect, test } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { treeOf, type Token } from '#ui/editor/go/names/token-tree.ts';
import { bespokeKatas } from '../catalogue.ts';
import { givenContract } from '../testing/given-code.ts';
import { bareContracts } from './bare-contract.ts';
import { startRuff } from './python-line-count.ts';

const bare = (language: Language, contract: string): string => bareContracts({ [language]: contract })[language]!;

const contractsIn = (language: Language) =>
  bespokeKatas.map(({ slug }) => [`${slug} in ${language}`, givenContract(slug, language)] as const);

const reprinted = (text: string, removeComments: boolean): string =>
  ts.createPrinter({ removeComments }).printFile(ts.createSourceFile('api.d.ts', text, ts.ScriptTarget.ESNext));

test.each(contractsIn('typescript'))('%s keeps every declaration, and no comment', (_file, contract) => {
  expect(reprinted(bare('typescript', contract), false)).toBe(reprinted(contract, true));
});

test.each(contractsIn('typescript'))('%s spells no error code in its comments alone', (_file, contract) => {
  const types = bare('typescript', contract);
  const codes = contract.match(/'[A-Z]{3,}'|\b[A-Z]+_[A-Z_]+\b/g) ?? [];
  expect(codes.filter((code) => !types.includes(code))).toEqual([]);
});

test.each(contractsIn('go'))('%s keeps every token, and no comment', (_file, contract) => {
  const textsOf = (tokens: readonly Token[]): unknown[] =>
    tokens.map(({ text, inside = [] }) => [text, textsOf(inside)]);
  expect(textsOf(treeOf(bare('go', contract)))).toEqual(textsOf(treeOf(contract)));
  expect(bare('go', contract)).not.toMatch(/\/[/*]/);
});

startRuff(readFileSync('node_modules/@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm'));
const ruff = new Workspace({ 'target-version': 'py314' }, PositionEncoding.Utf16);

/** Without layout, and without the dots that fill an empty block. */
function pythonTokens(stub: string): string[] {
  const bytes = Buffer.from(stub);
  return [...ruff.tokens(stub).matchAll(/^ +\w+ (\d+)\.\.(\d+)/gm)]
    .map(([, start, end]) => bytes.toString('utf8', Number(start), Number(end)).trim())
    .filter((token) => token !== '' && token !== '...');
}

test.each(contractsIn('python'))('%s keeps every token but its comments and docstrings, and parses', (_file, stub) => {
  expect(pythonTokens(bare('python', stub))).toEqual(pythonTokens(stub).filter((token) => !/^(#|""")/.test(token)));
  expect(() => ruff.format(bare('python', stub))).not.toThrow();
});

test.each<[Language, string, string, string]>([
  ['typescript', 'a string keeps its slashes', `type A = 'it\\'s //' | "/*"; // it's`, `type A = 'it\\'s //' | "/*";`],
  ['typescript', 'a template may nest code', 'type A = `//${B /* ` */}//`; // x', 'type A = `//${B }//`;'],
  ['javascript', 'a comment still parts two words', 'type/* x */A = 1;\r\n// y\r\n', 'type A = 1;\n'],
  ['go', 'a raw string has no escapes', 'const a = `//\\` // x\n', 'const a = `//\\`\n'],
  ['go', 'a long comment still ends a statement', 'var a int /* x\ny */ var b int', 'var a int\n var b int'],
  ['python', 'a string keeps its hash', 'a: Literal[\n  "#"  # it\'s\n]\n', 'a: Literal[\n  "#"\n]\n'],
  ['python', 'a quoted type stays', 'a: "B"\n\'Why.\'\nb = \\\n  "c"\n', 'a: "B"\nb = \\\n  "c"\n'],
  ['python', 'a block keeps a body', 'class A:\n\tdef b(): r"""x\n# y"""\n', 'class A:\n\tdef b(): ...\n'],
  ['python', 'a full block needs no dots', 'class A:\n  """x"""\n\n  b: int\n', 'class A:\n  b: int\n'],
])('in %s, %s', (language, _what, contract, expected) => expect(bare(language, contract)).toBe(expected));
