import { describe, expect, test } from 'vitest';
import { twoLeaders } from '../testing/executions.ts';
import { flightsAt, stopAt } from './cursor.ts';
import { layoutSpaceTime } from './layout.ts';
import { windowAt, within } from './window.ts';

const { trace, violatedAt, causes } = twoLeaders;
const layout = layoutSpaceTime(trace, { size: 'full', width: 806, violatedAt, causes });

describe('the diagram’s cursor', () => {
  test('each step uncovers its event, but no later one', () => {
    trace.events.forEach((event, index) => {
      const stop = stopAt(layout, index, violatedAt)!;
      expect(stop.at).toMatchObject({ index, y: stop.y });
      expect(stop.edge).toBeGreaterThan(stop.y);
      const next = layout.ys[index + 1];
      if (next !== undefined && next > stop.y) expect(stop.edge).toBeLessThan(next);
      expect(stop.broken).toBe(index === violatedAt);
    });
  });

  test('the cursor shows a message in flight from its send until its arrival', () => {
    const underWay = (index: number) => flightsAt(layout.messages, stopAt(layout, index)!, index).length;
    expect(underWay(2)).toBe(0);
    // Node 0 asks both others, and the network duplicates one request.
    expect(underWay(3)).toBe(3);
    expect(stopAt(layout, trace.events.length)).toBeNull();
  });
});

test('a long diagram draws only nearby marks, and keeps lines that reach in from outside', () => {
  const far = { ...layout, height: 100_000 };
  const part = within(far, { from: layout.ys[5]! - 1, to: layout.ys[8]! + 1 });
  expect(part.events.map(({ index }) => index)).toEqual([5, 6, 7, 8]);
  expect(part.messages).toContain(layout.messages.find(({ send, receive }) => send === 3 && receive === 13));
  expect(part.lanes.every(({ strokes }) => strokes.length > 0)).toBe(true);
  const { from, to } = windowAt(5000, 700);
  expect(from < 5000 && to > 5700).toBe(true);
});
