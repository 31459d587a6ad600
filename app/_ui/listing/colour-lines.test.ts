import { expect, test } from 'vitest';
import { languages } from '#contract/language/languages.ts';
import { colourLines } from './colour-lines.ts';

test('colouring keeps every character on its line, even in block comments and markup', async () => {
  const lines = ['/* one', '', '   two */ const a = `<img src=x>', '${1}`;'];
  const coloured = await colourLines(lines, 'typescript');
  expect(coloured.map((tokens) => tokens.map(({ text }) => text).join(''))).toEqual(lines);
  expect(coloured[2]![0]).toEqual({ text: '   two */', className: 'hljs-comment' });
});

test('a Python listing is coloured as Python', async () => {
  expect(await colourLines(['# return'], 'python')).toEqual([[{ text: '# return', className: 'hljs-comment' }]]);
});

test.each(languages)('a listing in %s is coloured', async (language) => {
  expect(await colourLines(['return'], language)).toEqual([[{ text: 'return', className: 'hljs-keyword' }]]);
});
