import { expect, test } from 'vitest';
import { clashingKeys } from './clashing-keys.ts';
import { hashOf } from './hash.ts';

test.each([
  ['K', 'K~busy', ['order-90~busy', 'order-90']],
  ['pay:K', 'pay:lock:K', ['lock:order-90', 'order-90']],
  ['lock:K', 'K.json', ['order-90.json', 'lock:order-90']],
  ['K', 'lock:5e1f', ['K', 'lock:5e1f']],
  ['pay:failures', 'pay:K', ['K', 'failures']],
])('the judge finds two keys that clash under the names %s and %s', (one, other, pair) => {
  expect(clashingKeys('K', [one, other])).toEqual([pair]);
});

test.each([
  ['entry:K', 'lock:K'],
  ['K:entry', 'K:lock'],
  ['5e1f', '5e1f:lock'],
  ['K', ' K'],
  ['K', 'K\nlock'],
  ['K', `K${'!'.repeat(255)}`],
])('no valid keys clash under the names %j and %j', (one, other) => {
  expect(clashingKeys('K', [one, other])).toEqual([]);
});

type Naming = (key: string, hash: (value: unknown) => string) => string[];

test.each<[string, Naming]>([
  ['a suffix', (key, hash) => [hash(key), hash(`${key}~reply`)]],
  ['a prefix', (key, hash) => [`pay:${hash(key)}`, `pay:${hash(`busy|${key}`)}`]],
  ['a suffix, cut short', (key, hash) => [hash(key).slice(0, 32), hash(`${key}!`).slice(0, 32)]],
  ['an object', (key, hash) => [hash({ name: key }), hash({ name: `${key}.2` })]],
  ['another hash', (key, hash) => [hash(key), hash(`${hash(key)}:lock`)]],
])('the judge finds two keys that clash behind the hash of %s', (_, naming) => {
  const hashed: string[] = [];
  const names = naming('K', (value) => hashOf(value, hashed));
  const [pair = []] = clashingKeys('K', names, hashed);
  expect(new Set(pair.flatMap((key) => naming(key, hashOf))).size).toBe(3);
});
