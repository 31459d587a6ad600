import { expect, it } from 'vitest';
import { arrivalWords, isPasted, pastedFromPercent } from './arrival.ts';

it('a submission counts as pasted from the threshold on, and shows its pasted share', () => {
  expect(arrivalWords(pastedFromPercent - 1)).toBe('Typed');
  expect(arrivalWords(94)).toBe('Pasted: 94% of the code was inserted in bulk');
  expect(isPasted(pastedFromPercent)).toBe(true);
});

it('a submission whose pasting was never measured gets no remark', () => {
  expect(arrivalWords(null)).toBeNull();
  expect(isPasted(null)).toBe(false);
});
