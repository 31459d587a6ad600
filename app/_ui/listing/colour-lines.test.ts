import { expect, test } from 'vitest';
import { languages } from '#contract/language/languages.ts';
import { colourLines } from './colour-lines.ts';

test('colouring keeps every character on its line, in comments that span lines and in markup too', async () => {
  const lines = ['/* one', '', '   two */ const a = `<img src=x>', '${1}`;'];
  const coloured = await colourLines(lines, 'typescript');
  expect(coloured.map((tokens) => tokens.map(({ text }) => text).join(''))).toEqual(lines);
  expect(coloured[2]![0]).toEqual({ text: '   two */', className: 'hljs-comment' });
});

test('Python has a grammar of its own', async () => {
  expect(await colourLines(['# return'], 'python')).toEqual([[{ text: '# return', className: 'hljs-comment' }]]);
});

test.each(languages)('a listing in %s is coloured', async (language) => {
  expect(await colourLines(['return'], language)).toEqual([[{ text: 'return', className: 'hljs-keyword' }]]);
});
