/** Converts layout coordinates, in which time runs down, to screen coordinates, in which it may run to the right. */
import { type Point, round, type Segment } from '../shapes/geometry.ts';
import type { Direction } from '../shapes/sizes.ts';

export interface Pen {
  direction: Direction;
  /** The point on the screen, rounded. */
  at(point: Point): Point;
  /** A path's data. */
  line(from: Point, to: Point): string;
  path(...points: Point[]): string;
}

export const penOf = (direction: Direction): Pen => pens[direction];

const penWith = (direction: Direction, at: Pen['at']): Pen => {
  const text = (point: Point) => {
    const { x, y } = at(point);
    return `${x} ${y}`;
  };
  return {
    direction,
    at,
    line: (from, to) => `M${text(from)}L${text(to)}`,
    path: (...points) => points.map((point, place) => `${place === 0 ? 'M' : 'L'}${text(point)}`).join(''),
  };
};

const pens: Record<Direction, Pen> = {
  down: penWith('down', ({ x, y }) => ({ x: round(x), y: round(y) })),
  right: penWith('right', ({ x, y }) => ({ x: round(y), y: round(x) })),
};

/** A short line across a lane, centred on a point, such as a crash's cap. */
export const across = ({ x, y }: Point, half: number): Segment => ({
  from: { x: x - half, y },
  to: { x: x + half, y },
});
