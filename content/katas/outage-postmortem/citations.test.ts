import { expect, it } from 'vitest';
import { conceptIds } from '#content/concepts/concept.ts';
import { citationsInWords, citedIn, conceptNumber, piecesOf, withoutCitations } from './citations.ts';
import { wordsPerAnswer } from './structure.ts';

const citationOf = (id: string) => `[[${id}]]`;

it('a stored citation is edited as its concept’s name, which counts for the same concept', () => {
  expect(citationsInWords('It was slow. [[failure-detectors]] [[other]]')).toBe(
    'It was slow. [Failure detectors] [[other]]',
  );
  for (const id of conceptIds) expect(citedIn([citationsInWords(`the disk${citationOf(id)}key`)])).toEqual([id]);
});

it('each cited concept is found once, in glossary order', () => {
  const texts = ['It was out of reach. [[failure-detectors]] Really.', '[[consensus]][[failure-detectors]]', ''];
  expect(citedIn(texts)).toEqual(['failure-detectors', 'consensus']);
  expect(citedIn(conceptIds.map(citationOf).toReversed())).toEqual(conceptIds);
});

it('brackets around an unknown id are plain text', () => {
  for (const text of ['[[blockchain]]', '[[quorums]', '[quorums]', '[[ quorums ]]', '[[constructor]]', '[[QUORUMS]]'])
    expect(piecesOf(text)).toEqual([{ kind: 'text', text }]);
});

it('splitting a text at its citations loses no character', () => {
  const text = 'a [[quorums]] \u202E<b>[[[[partitions]]]]\u0000 \uD800 [[';
  const again = piecesOf(text).map((piece) => (piece.kind === 'text' ? piece.text : citationOf(piece.concept)));
  expect(again.join('')).toBe(text);
});

it('a citation does not count as a word', () => {
  const text = 'Neither was true[[failure-models]] at all. [[happens-before]]';
  expect(withoutCitations(text)).toBe('Neither was true  at all.  ');
  expect(wordsPerAnswer({ answers: [text, '', '', '', '', '[[overload]]'] })).toEqual([5, 0, 0, 0, 0, 0]);
});

it('citations number the concepts as the glossary does', () => {
  expect([conceptNumber('fallacies'), conceptNumber('blast-radius')]).toEqual([1, 15]);
});

it('a concept that is named in words counts as cited', () => {
  expect(citedIn(['It lost its quorum. [[overload]]', 'Quorums again.'])).toEqual(['quorums', 'overload']);
  expect(citedIn(['It ends with a vector', 'Clocks were not involved.'])).toEqual([]);
});
