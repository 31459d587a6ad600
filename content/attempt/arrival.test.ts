import { expect, it } from 'vitest';
import { isPasted, pastedFromPercent } from './arrival.ts';

it('a submission counts as pasted from the threshold on, unless it was never measured', () => {
  expect([null, pastedFromPercent - 1, pastedFromPercent].map(isPasted)).toEqual([false, false, true]);
});
