import { expect, it } from 'vitest';
import { askedEvent } from './use-address.ts';

it('the viewer ignores an unknown event in its address', () => {
  const asked = ['3', '0', '4', '-1', '1.5', 'x', '', '99999999999', null];
  expect(asked.map((at) => askedEvent(at, 4))).toEqual([3, 0, null, null, null, null, null, null, null]);
});
