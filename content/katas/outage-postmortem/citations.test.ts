import { expect, it } from 'vitest';
import { citationsInWords, conceptNumber, piecesOf, withoutCitations } from './citations.ts';
import { wordsPerAnswer } from './structure.ts';

const citationOf = (id: string) => `[[${id}]]`;

it('a stored citation is edited as its concept’s name', () => {
  expect(citationsInWords('It was slow. [[failure-detectors]] [[other]]')).toBe(
    'It was slow. [Failure detectors] [[other]]',
  );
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
