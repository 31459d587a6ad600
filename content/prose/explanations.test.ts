import { expect, it } from 'vitest';
import { catalogue, findKata } from '../catalogue.ts';
import { requiredKatas } from '../standing/required-katas.ts';
import { checkArgument } from './argument.ts';
import { checkSentence } from './explanations.ts';

it('every required kata asks for an explanation', () => {
  for (const slug of requiredKatas) expect(findKata(slug)?.explanation, slug).toBeDefined();
});

it('each audience starts in lower case, because it follows a colon', () => {
  for (const { reader } of catalogue.flatMap(({ explanation }) => explanation ?? [])) expect(reader).toMatch(/^[a-z]/);
});

it('an explanation may be one sentence of six to sixty words', () => {
  expect(checkSentence('Take the larger counter, then count the event itself.')).toEqual({ kind: 'ready', words: 9 });
  expect(checkSentence('One two three\nfour five six')).toEqual({ kind: 'ready', words: 6 });
});

it('an explanation may contain names, abbreviations and quotations', () => {
  const sentence =
    'A key is kept in a database, e.g. PostgreSQL, before “Was I charged?” can be asked, cf. Helland et al. 2012.';
  expect(checkSentence(sentence)).toMatchObject({ kind: 'ready' });
});

it.each([
  ['', 'Write one sentence.'],
  [' \u200B\n', 'Write one sentence.'],
  ['Take the larger counter. Then count the event itself.', 'Write exactly one sentence. You have 2.'],
  ['Take the larger counter.', 'Write at least 6 words. You have 4.'],
  ['word '.repeat(61), 'Write at most 60 words. You have 61.'],
  ['w'.repeat(100_000), 'This is too long for one sentence.'],
])('the explanation %j is refused', (text, message) => {
  expect(checkSentence(text)).toEqual({ kind: 'refused', message });
});

it('an argument needs fifty words', () => {
  expect(checkArgument({ argument: 'word '.repeat(49) })).toMatchObject({
    kind: 'too-short',
    words: 49,
    message: '49 of 50 words',
  });
  expect(checkArgument({ argument: 'word '.repeat(50) })).toMatchObject({ kind: 'ready', words: 50 });
  expect(checkArgument({ argument: 'word '.repeat(4000) })).toMatchObject({ kind: 'ready' });
  expect(checkArgument({ argument: 'word '.repeat(4001) })).toMatchObject({
    kind: 'too-long',
    message: 'Keep your argument to 20,000 characters or fewer.',
  });
});

it('zero-width spaces add no words to an argument', () => {
  const split = [...'effectively'].join('\u200B');
  expect(checkArgument({ argument: `${split} `.repeat(5) })).toMatchObject({ kind: 'too-short', words: 5 });
  expect(checkArgument({ argument: '\u200B '.repeat(60) })).toMatchObject({ kind: 'too-short', words: 0 });
});
