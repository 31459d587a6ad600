import { expect, test } from 'vitest';
import { layoutRing, ringMeasures } from './ring-layout.ts';

const { nodes } = layoutRing(5);

test('the ring spaces its five nodes evenly, with the first at the top', () => {
  expect(nodes[0]).toEqual({ x: 46, y: 12.08 });
  const distances = nodes.map((at, i) => {
    const next = nodes[(i + 1) % 5]!;
    return Math.hypot(next.x - at.x, next.y - at.y);
  });
  for (const distance of distances) expect(distance).toBeCloseTo(distances[0]!, 1);
});

test('the ring’s nodes run clockwise', () => {
  expect(nodes[1]!.x).toBeGreaterThan(46);
  expect(nodes[4]!.x).toBeLessThan(46);
});

test('the ring’s nodes stay within its square', () => {
  const { edge, nodeRadius, strokeWidth } = ringMeasures;
  for (const { x, y } of nodes)
    expect(Math.min(x, y, edge - x, edge - y)).toBeGreaterThan(nodeRadius + strokeWidth / 2);
});
