import { expect, it } from 'vitest';
import { askedEvent } from './use-address.ts';

it('forgives an address that names no event of the execution', () => {
  const asked = ['3', '0', '4', '-1', '1.5', 'x', '', '99999999999', null];
  expect(asked.map((at) => askedEvent(at, 4))).toEqual([3, 0, null, null, null, null, null, null, null]);
});
