import { expect, it } from 'vitest';
import { conceptIds } from '#content/concepts/concept.ts';
import { press } from '#ui/keyboard/testing/press.ts';
import { conceptAt, keyOfConcept } from './concept-keys.ts';

it('each concept has its own key, in upper or lower case', () => {
  const keys = conceptIds.map((_, index) => keyOfConcept(index));
  expect(new Set(keys).size).toBe(conceptIds.length);
  expect(keys.map((key) => conceptAt(press(key.toLowerCase(), '')))).toEqual(conceptIds.map((_, index) => index));
});

it('other keys pick no concept', () => {
  expect(['Enter', 'g', '0', '', 'Tab', '12'].map((key) => conceptAt(press(key, '')))).toEqual(
    Array<undefined>(6).fill(undefined),
  );
});

it('a French or Russian keyboard picks the same concepts', () => {
  expect([press('é', 'Digit2'), press('-', 'Digit6'), press('ф', 'KeyA')].map(conceptAt)).toEqual([1, 5, 9]);
});
