import { expect, test } from 'vitest';
import { rebaseHistory } from './rebase-history.ts';

/** Texts are written with a space for each line break; `own` is oldest first, and so is the result. */
function rebase(own: string[], theirs: string): string[] {
  const [mine, ...earlier] = own.map((text) => text.replaceAll(' ', '\n')).reverse();
  const history = rebaseHistory(mine!, earlier, theirs.replaceAll(' ', '\n'));
  return history.map((text) => text.replaceAll('\n', ' ')).reverse();
}

test('a tab that only followed another has nothing to undo', () => {
  expect(rebase(['a b'], 'a THEIRS b')).toEqual([]);
});

test('undo removes the learner’s own edits and keeps the other tab’s, above and below them', () => {
  expect(rebase(['a b', 'a my b', 'a mine b'], 'TOP a mine b END')).toEqual(['TOP a b END', 'TOP a my b END']);
});

test('edits on both sides of the other tab’s line are each undone in their own place', () => {
  expect(rebase(['a b', 'a b last', 'x y a b last'], 'x y a THEIRS b last')).toEqual(['a THEIRS b', 'a THEIRS b last']);
});

test('undo restores deleted lines next to a neighbour that still exists', () => {
  expect(rebase(['a gone b', 'a b'], 'TOP a B')).toEqual(['TOP a gone B']);
  expect(rebase(['a gone b', 'a b'], 'TOP A b')).toEqual(['TOP A gone b']);
  expect(rebase(['a gone b', 'a b'], 'A B')).toEqual([]);
});

test('undo stops at an edit whose lines the other tab has changed or separated', () => {
  expect(rebase(['a b', 'a1 b', 'a1 b2'], 'a1THEIRS b2')).toEqual(['a1THEIRS b']);
  expect(rebase(['a', 'a x y'], 'a x THEIRS y')).toEqual([]);
});

test('line endings make no difference to the undo history', () => {
  expect(rebaseHistory('a\r\nmine', ['a'], 'THEIRS\na\nmine')).toEqual(['THEIRS\na']);
});
