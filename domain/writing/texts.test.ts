import { expect, test } from 'vitest';
import { checkSentence } from '#content/prose/explanations.ts';
import { parseText } from './texts.ts';

/**
 * The zero-width space and the soft hyphen are invisible. U+0000, which an analysis stores as U+FFFD, splits a word in
 * every kind of writing.
 */
const hiding = 'A leader needs a ma\u200Bjority of its clus\u0000ter in ev\u00ADery term.';

test('an explanation’s stored word count is the one its writer saw, despite invisible characters', () => {
  const shown = checkSentence(hiding);
  expect(shown).toEqual({ kind: 'ready', words: 12 });
  expect(parseText('explanation', { sentence: hiding })).toMatchObject({ words: 12, complete: true });
});

test('an argument’s and an analysis’s stored word counts match what their writer saw', () => {
  expect(parseText('argument', { argument: hiding })).toMatchObject({ words: 12 });
  const analysis = {
    incident: 'github-2018-10-21',
    answers: [hiding, '', '', '', '', ''],
    quotation: '',
    concepts: [],
  };
  expect(parseText('analysis', analysis)).toMatchObject({ words: 12 });
});
