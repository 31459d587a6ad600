import { expect, test } from 'vitest';
import { Packed } from '#contract/judge/packed.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { type Random, randomOf } from '#grader/sim/random.ts';
import type { Json } from '../../kit.d.ts';
import { clippedMessage, clippedState, shownValue } from './clipped.ts';

const texts = ['', 'a', '7', '__proto__', 'é"\\\n', '😀'.repeat(30), `x${'😀'.repeat(30)}`, '\ud800', 'y'.repeat(500)];

function valueFrom(random: Random, depth: number): Json {
  if (depth === 0 || random.chance(0.2)) return random.pick([null, true, 0, -1.5, 1e21, ...texts]);
  const parts = Array.from({ length: random.below(6) }, () => valueFrom(random, depth - 1));
  return random.chance(0.5) ? parts : Object.fromEntries(parts.map((part) => [random.pick(texts), part]));
}

test('a trace shows the beginning of a value’s JSON, whether or not the value was clipped earlier', () => {
  const random = randomOf(1);
  for (let left = byDepth(2_000, 100_000); left > 0; left--) {
    const value = valueFrom(random, 4);
    const text = JSON.stringify(value);
    const unitsMax = random.pick([40, 400]);
    const expected = text.length > unitsMax ? `${text.slice(0, unitsMax)}…` : value;
    expect(shownValue(value, unitsMax)).toEqual(expected);
    for (const state of [value, new Packed(text)])
      expect(shownValue(clippedState(state, 400) ?? value, unitsMax)).toEqual(expected);
  }
});

test('a clipped message keeps its type, wherever that stands', () => {
  const message = { log: 'x'.repeat(1_000), kind: 'a'.repeat(30) };
  const clipped = { type: 'a'.repeat(24), text: `{"log":"${'x'.repeat(33)}` };
  expect(clippedMessage(message, 40)).toEqual(clipped);
  expect(clippedMessage(new Packed(JSON.stringify(message)), 40)).toEqual(clipped);
  expect(clippedMessage({ type: 'a'.repeat(1_000), term: 1 }, 40)).toBeUndefined();
});
