import { expect, test } from 'vitest';
import type { Trace } from '#contract/verdict/trace.ts';
import { exchange } from '../testing/exchange.ts';
import { layoutSpaceTime } from './layout.ts';
import { soFar } from './so-far.ts';

const whole = layoutSpaceTime(exchange, { size: 'mini', width: 376, violatedAt: 8, causes: [3, 8] });

test('events keep their positions as a class steps through a diagram', () => {
  for (let shown = 1; shown <= exchange.events.length; shown += 1) {
    const { events, height, heads } = soFar(whole, shown);
    expect(events.map(({ index, x, y }) => [index, x, y])).toEqual(
      whole.events.slice(0, shown).map(({ index, x, y }) => [index, x, y]),
    );
    expect({ height, heads }).toEqual({ height: whole.height, heads: whole.heads });
  }
});

test('a message is in flight from its send until its arrival', () => {
  const fates = [1, 2, 3].map((shown) => soFar(whole, shown).messages.map(({ id, fate }) => [id, fate]));
  expect(fates).toEqual([
    [[1, 'flying']],
    [
      [1, 'flying'],
      [2, 'flying'],
    ],
    [
      [1, 'received'],
      [2, 'flying'],
    ],
  ]);
  for (const { to } of soFar(whole, 2).messages)
    expect(to.y).toBeLessThanOrEqual(soFar(whole, 2).lanes[0]!.strokes.at(-1)!.y2);
});

test('stepping through in class never reveals where the rule breaks, even at the end', () => {
  const { rule, cone, rivals, events, messages } = soFar(whole, exchange.events.length);
  expect({ rule, cone, rivals }).toEqual({ rule: null, cone: [], rivals: [] });
  expect(events.every(({ lit, badge, broken, paired }) => lit && badge === undefined && !broken && !paired)).toBe(true);
  expect(messages.every(({ lit }) => lit)).toBe(true);
});

test('a diagram does not show a crash before it happens', () => {
  const state = {};
  const trace: Trace = {
    nodes: 1,
    events: [
      { at: 0, node: 0, kind: 'start', state },
      { at: 10, node: 0, kind: 'timer', state },
      { at: 20, node: 0, kind: 'crash', state },
    ],
  };
  const layout = layoutSpaceTime(trace, { size: 'mini', width: 376 });
  const crashes = [1, 2, 3].map((shown) => soFar(layout, shown).lanes[0]!.crashes.length);
  expect(crashes).toEqual([0, 0, 1]);
});
