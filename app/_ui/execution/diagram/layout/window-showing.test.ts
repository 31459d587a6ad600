import { expect, test } from 'vitest';
import { type PaneRoom, sideBeyond, windowShowing } from './window.ts';

/** An earlier cited event, the cause, the violation, and a cause far above it. */
const ys = [2_700, 3_000, 3_280, 100];

function shownIn(room: PaneRoom, wanted = [1, 2, 0]) {
  const { height, offset } = windowShowing(ys, wanted, room);
  return {
    height,
    events: [...ys.keys()].filter((one) => ys[one]! >= offset + 64 && ys[one]! <= offset + height - 40),
  };
}

test('a verdict’s diagram shows the cause on the first screen, however little room the text leaves', () => {
  for (const pane of [400, 560, 810, 1_300])
    for (let left = -300; left < pane; left += 25) {
      const { height, events } = shownIn({ pane, left });
      expect(events, `${left} of ${pane}`).toContain(1);
      expect(height).toBeLessThanOrEqual(left < 256 ? pane : left);
    }
});

test('the cause wins if the violation is more than a pane away', () => {
  expect(shownIn({ pane: 810, left: 420 }, [3, 2]).events).toEqual([3]);
  expect(shownIn({ pane: 200, left: -50 }).events).toEqual([1]);
});

test('it shows as many of the other marks as fit, the most important first', () => {
  expect([300, 420, 700].map((left) => shownIn({ pane: 810, left }).events)).toEqual([[1], [1, 2], [0, 1, 2]]);
});

test('the diagram takes what is left of the first screen, or else the height of its pane', () => {
  expect(shownIn({ pane: 1_300, left: 900 })).toEqual({ height: 844, events: [0, 1, 2] });
  expect(shownIn({ pane: 810, left: 100 })).toEqual({ height: 754, events: [0, 1, 2] });
});

test('a mark at or beyond an edge is out of sight on that side', () => {
  const sideAt = ([x, y]: number[]) => sideBeyond({ x1: 0, y1: 100, x2: 300, y2: 500 }, { x: x!, y: y! });
  const points = [
    [50, 300],
    [50, 102],
    [50, 900],
    [-20, 300],
    [400, 300],
  ];
  expect(points.map(sideAt)).toEqual([null, 'above', 'below', 'left', 'right']);
});

test('a run that broke nothing opens at its start', () => {
  expect(windowShowing(ys, [], { pane: 810, left: 600 })).toEqual({ height: 544, offset: 0 });
});
