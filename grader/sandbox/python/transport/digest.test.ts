import { expect, test } from 'vitest';
import { foreignValue, type Value } from '#contract/judge/program-protocol.ts';
import { digest } from './digest.ts';

const scalars: Value[] = [0, -0, 1, 2 ** 32, 2 ** 53, 0.5, NaN, Infinity, null, true, false];
const texts: Value[] = ['', '0', '\0', 'ab', 'ba', 'a set'];
const lists: Value[] = [[], [[]], [null], ['a', 'b'], ['ab', ''], [[1], 2], [[1, 2]]];
const values = (): Value[] => [...scalars, ...texts, ...lists, foreignValue('a set'), foreignValue('a dict')];

test('equal values have one digest, and others differ', () => {
  const digests = values().map((value) => digest(value, 7));
  expect(values().map((value) => digest(value, 7))).toEqual(digests);
  expect(new Set(digests).size).toBe(digests.length);
});

test('any changed character changes the digest, and so does the key', () => {
  const text = 'x'.repeat(300);
  const changed = Array.from(text, (_, at) => digest(`${text.slice(0, at)}y${text.slice(at + 1)}`, 7));
  expect([...changed, digest(text, 8)]).not.toContain(digest(text, 7));
});
