import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { isPromising, wrapModule } from '../sandbox/module-wrapper.ts';
import { translate } from './translate.ts';

test.each([
  'export const a = 1, b = 2',
  'const c = 1; export { c as a }',
  'export const a = 1\nexport {}\n[2].map(String)',
  'export const a = B.length; export default function B(c) {}',
  'export const a = 1\nexport default { a, b: 2 }',
  'import { B } from "./b"; import type C from "./c"; export const a: B<C> = 1; export type D = B;',
  '#!/usr/bin/env node\nexport const a = 1 // the end',
])('the browser finds the export in %j', (source) => {
  const { body, locals } = translate(source, 'ts');
  expect(runInNewContext(`${wrapModule(body, Object.fromEntries(locals))}().a`)).toBe(1);
});

test('a word in a comment does not count as a use of promises', () => {
  expect(isPromising(translate('// not async\n/** no Promise */', 'js').body)).toBe(false);
});

test.each([
  'import a from "a"; a();',
  'export * from "a";',
  'export { a } from "a";',
  'namespace A { export const b = 1; }',
  '}); (function () {',
])('the browser refuses %j', (source) => {
  expect(() => translate(source, 'ts')).toThrow(SyntaxError);
});

test.each(['(process) => typeof process', '"a".localeCompare("b")', 'Date.parse("1 May 2020")', '"\u2028"'])(
  'the browser flags %j as code that may run differently on the server',
  (source) => {
    expect(translate(source, 'js').isCertain).toBe(false);
  },
);

test.each([
  ['enum R { A = "a", B = 2, C }', true],
  ['enum R { A = "a", B = A }', false],
  ['enum R { A = `a` }', false],
  ['const enum R { A }', false],
])('the browser trusts its translation of an enum unless it is const or computed (%j: %s)', (source, isCertain) => {
  expect(translate(source, 'ts').isCertain).toBe(isCertain);
});
