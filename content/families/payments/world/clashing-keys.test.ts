import { expect, test } from 'vitest';
import { clashingKeys } from './clashing-keys.ts';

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
