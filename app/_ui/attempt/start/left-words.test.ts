import { expect, test } from 'vitest';
import { differenceOf, extentOf } from './left-words.ts';

const code = 'const a = 1;\nconst b = 2;\n';

test('code is measured in lines, and prose in words', () => {
  expect(extentOf({ source: code, prose: null })).toBe('2 lines of code');
  expect(extentOf({ source: code, prose: { argument: 'It cannot charge twice.' } })).toBe('2 lines of code, 4 words');
  const analysis = {
    incident: 'github-2018',
    answers: ['A partition.', ''],
    quotation: 'it split',
    concepts: ['quorums'],
  };
  expect(extentOf({ source: '', prose: analysis })).toBe('4 words');
});

test('a leftover copy is compared with its attempt’s final draft', () => {
  const text = { source: `${code}const c = 3;\n`, prose: null };
  expect(differenceOf(text, { source: code, prose: null })).toBe('1 line differs from the server’s copy');
  expect(differenceOf({ source: code, prose: { argument: 'b\nc' } }, { source: code, prose: { argument: 'a' } })).toBe(
    '2 lines differ from the server’s copy',
  );
  expect(differenceOf(text, null)).toBe('no copy on the server');
});
