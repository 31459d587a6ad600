import { expect, test } from 'vitest';
import { languages } from '../../../../../../contract/languages.ts';
import { colourLines } from './colour-lines.ts';

test('colouring keeps every character on its line, in comments that span lines and in markup too', () => {
  const lines = ['/* one', '', '   two */ const a = `<img src=x>', '${1}`;'];
  const coloured = colourLines(lines, 'typescript');
  expect(coloured.map((tokens) => tokens.map(({ text }) => text).join(''))).toEqual(lines);
  expect(coloured[2]![0]).toEqual({ text: '   two */', className: 'hljs-comment' });
});

test.each(languages)('a listing in %s is coloured', (language) => {
  expect(colourLines(['return'], language)).toEqual([[{ text: 'return', className: 'hljs-keyword' }]]);
});
