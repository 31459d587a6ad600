import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { hashOf } from './hash.ts';
import { bodies } from './schedule.ts';

const trusted = (text: string) => createHash('sha256').update(text).digest('hex');

test.each(bodies)(
  'a body has one hash, remembered or not, in any order of its members: %o',
  ({ amount, currency, card_token }) => {
    const right = trusted(JSON.stringify({ amount, card_token, currency }));
    expect(hashOf({ amount, currency, card_token })).toBe(right);
    expect(hashOf({ card_token, currency, amount })).toBe(right);
    expect(hashOf({ currency, amount, card_token })).toBe(right);
  },
);

test('a value that JSON leaves out has the hash of null', () => {
  expect(hashOf(undefined)).toBe(trusted('null'));
});
