import { expect, it } from 'vitest';
import { arrivalWords, isPasted, pastedFromPercent } from './arrival.ts';

it('a submission is called pasted from the threshold on, and then says how much of it was', () => {
  expect(arrivalWords(pastedFromPercent - 1)).toBe('Typed');
  expect(arrivalWords(94)).toBe('Pasted: 94% of the code was inserted in bulk');
  expect(isPasted(pastedFromPercent)).toBe(true);
});

it('says nothing about submissions made before this was recorded', () => {
  expect(arrivalWords(null)).toBeNull();
  expect(isPasted(null)).toBe(false);
});
