import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { randomOf } from '#grader/sim/random.ts';
import { hashOf } from './hash.ts';
import { bodies } from './schedule.ts';

const trusted = (text: string) => createHash('sha256').update(text).digest('hex');

test.each(bodies)(
  'a body has the same hash in any order of its members, precomputed or not: %o',
  ({ amount, currency, card_token }) => {
    const right = trusted(JSON.stringify({ amount, card_token, currency }));
    expect(hashOf({ amount, currency, card_token })).toBe(right);
    expect(hashOf({ card_token, currency, amount })).toBe(right);
    expect(hashOf({ currency, amount, card_token })).toBe(right);
  },
);

test('a value that JSON omits hashes like null', () => {
  expect(hashOf(undefined)).toBe(trusted('null'));
});

test('the hash agrees with Node at every length around a block boundary', () => {
  for (let length = 0; length < 200; length++)
    expect(hashOf('a'.repeat(length))).toBe(trusted(`"${'a'.repeat(length)}"`));
});

test('the hash agrees with Node on characters of every width, percent signs and lone surrogates', () => {
  const random = randomOf(1);
  const codes = [0, 0x25, 0x41, 0xe9, 0x20ac, 0xd800, 0xdc00, 0x1f600, 0xfffd];
  for (let round = 0; round < 200; round++) {
    const text = String.fromCodePoint(...Array.from({ length: random.below(90) }, () => random.pick(codes)));
    expect(hashOf({ [text]: text })).toBe(trusted(JSON.stringify({ [text]: text })));
  }
});

test('the hash is the same inside the hardened isolate', { timeout: 60_000 }, async () => {
  const json = JSON.stringify('é € 😀 %41 \ud800'.repeat(20));
  const source = `export const schema = '', failureModes = [];
    export const handlePayment = async (_, { hash }) => ({ status: 503, body: hash(${json}) });`;
  const report = await judge.run({ kata: 'idempotent-payments', language: 'javascript', source });
  expect(JSON.stringify(report)).toContain(trusted(json));
});
