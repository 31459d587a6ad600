/** Positions the ring's nodes and arcs in px within its square, clockwise from the top. Pure. */

interface Point {
  x: number;
  y: number;
}

export interface RingLayout {
  nodes: readonly Point[];
  /** From each node to the next one, as an SVG path. */
  arcs: readonly string[];
}

export const ringMeasures = { edge: 92, radius: 33.92, nodeRadius: 10.58, strokeWidth: 1.66 };

export function layoutRing(count: number): RingLayout {
  const { edge, radius } = ringMeasures;
  const nodes = Array.from({ length: count }, (_, index): Point => {
    const angle = ((index / count) * 360 - 90) * (Math.PI / 180);
    return { x: round(edge / 2 + radius * Math.cos(angle)), y: round(edge / 2 + radius * Math.sin(angle)) };
  });
  const arcs = nodes.map((from, index) => {
    const to = nodes[(index + 1) % count]!;
    return `M${from.x} ${from.y}A${radius} ${radius} 0 0 1 ${to.x} ${to.y}`;
  });
  return { nodes, arcs };
}

const round = (value: number) => Math.round(value * 100) / 100;
