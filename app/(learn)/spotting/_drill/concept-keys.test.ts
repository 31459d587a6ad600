import { expect, it } from 'vitest';
import { conceptIds } from '#content/concepts/concept-ids.ts';
import { press } from '#ui/keyboard/testing/press.ts';
import { conceptAt, keyOfConcept } from './concept-keys.ts';

it('gives each concept a key of its own, and finds it by that key in either case', () => {
  const keys = conceptIds.map((_, index) => keyOfConcept(index));
  expect(new Set(keys).size).toBe(conceptIds.length);
  expect(keys.map((key) => conceptAt(press(key.toLowerCase(), '')))).toEqual(conceptIds.map((_, index) => index));
});

it('leaves every other key alone', () => {
  expect(['Enter', 'g', '0', '', 'Tab', '12'].map((key) => conceptAt(press(key, '')))).toEqual(
    Array<undefined>(6).fill(undefined),
  );
});

it('finds a concept from a French or a Russian keyboard', () => {
  expect([press('é', 'Digit2'), press('-', 'Digit6'), press('ф', 'KeyA')].map(conceptAt)).toEqual([1, 5, 9]);
});
