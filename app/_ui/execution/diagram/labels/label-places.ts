/** The candidate positions for a label, best first: beside its event, along its line or inside its band. */
import type { Box, Point, Segment } from '../shapes/geometry.ts';
import type { Direction } from '../shapes/sizes.ts';

/** The radius of a number's disc, in pixels. */
export const badgeRadius = 8.5;

export type Anchor =
  /** `offLeft` replaces `off` on the left, where bars may be in the way. */
  | {
      kind: 'point';
      at: Point;
      off: number;
      offLeft?: number;
      first: 'left' | 'right';
      outs: readonly number[];
      far?: readonly number[];
    }
  /** Below the line of the broken rule, over the lanes, and as near to the event as the drawing's edges allow. */
  | { kind: 'under'; at: Point; off: number; x1: number; x2: number }
  | { kind: 'along'; line: Segment }
  | { kind: 'within'; box: Box; parts: readonly number[] };

interface Asked {
  anchor: Anchor;
  badge: boolean;
}

/**
 * Yields the centres to try, best first. `isNumber` means a number that may go above or below two lines of already
 * placed text.
 */
export function* candidates(
  { anchor, badge }: Asked,
  extent: Point,
  direction: Direction,
  isNumber: boolean,
): Generator<Point & { side: number }> {
  switch (anchor.kind) {
    case 'point': {
      const { at, off, offLeft = off, first, outs } = anchor;
      const offTo = (side: number) => (side < 0 ? offLeft : off);
      const beyond = extent.y / 2 + 5;
      const past = isNumber ? [extent.y / 2 + 17] : [];
      const rises = [0, 0.25, 0.5].map((part) => part * extent.y).concat(beyond, extent.y / 2 + 11, past);
      // In a horizontal diagram, the number goes above its event and the text continues from there.
      if (direction === 'right' && badge)
        for (const side of first === 'left' ? [-1, 1] : [1, -1])
          yield { x: at.x + side * (offTo(side) + extent.x / 2), y: at.y + extent.y / 2 - badgeRadius, side };
      const places = [
        ...rises.map((rise) => [0, rise]),
        ...outs.flatMap((out) => [0, beyond, ...past].map((rise) => [out, rise])),
      ];
      const sides = first === 'left' ? [-1, 1] : [1, -1];
      // Further out there is room between two lines that meet at the event.
      for (const [out = 0, rise = 0] of places)
        for (const side of sides)
          for (const up of rise === 0 ? [0] : [-rise, rise])
            yield { x: at.x + side * (offTo(side) + out + extent.x / 2), y: at.y + up, side };
      return;
    }
    case 'under': {
      const { at, off, x1, x2 } = anchor;
      const half = extent.x / 2;
      const within = (x: number) => Math.min(x2 - half, Math.max(x1 + half, x));
      const aside = [0, 28, 60].flatMap((out) => [off + half + out, -off - half - out]);
      for (const down of [4, 10, 16, 24, 32, 42, 54])
        for (const x of [0, ...aside]) yield { x: within(at.x + x), y: at.y + down + extent.y / 2, side: 1 };
      return;
    }
    case 'along': {
      const { from, to } = anchor.line;
      const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
      const normal = { x: -(to.y - from.y) / length, y: (to.x - from.x) / length };
      const away = (Math.abs(normal.x) * extent.x + Math.abs(normal.y) * extent.y) / 2 + 4;
      for (const part of [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78])
        for (const side of normal.y > 0 ? [-1, 1] : [1, -1])
          yield {
            x: from.x + (to.x - from.x) * part + normal.x * away * side,
            y: from.y + (to.y - from.y) * part + normal.y * away * side,
            side,
          };
      return;
    }
    case 'within': {
      const { x1, x2, y1, y2 } = anchor.box;
      for (const down of [0.5, 0.3, 0.7, 0.15, 0.85])
        for (const part of anchor.parts) yield { x: x1 + (x2 - x1) * part, y: y1 + (y2 - y1) * down, side: 1 };
      return;
    }
    default:
      return anchor satisfies never;
  }
}
