/** Places a mark's words beside it. Pure. A row has one mark, so labels never meet one another. */
import type { Mark } from '#contract/game/steering.ts';
import { type Box, crosses, type Point } from '../diagram/shapes/geometry.ts';
import { clipped, textWidth } from '../diagram/shapes/text-width.ts';
import { axisWidth, type Layout } from './layout.ts';

export interface Label {
  anchor: 'start' | 'end';
  /** The title, then perhaps the detail. */
  texts: string[];
  box: Box;
  /** The lanes that run behind it, by their x. */
  covers: number[];
}

export const labelLine = 14;
const size = 12;
const gap = 14;

/** Takes the side on which the words are whole, then the place within its row in which they hide least. */
export function labelOf({ title, detail }: Mark, { x, y }: Point, { width, row, lanes, lines }: Layout): Label {
  const whole = detail ? [title, detail] : [title];
  const wanted = Math.max(...whole.map((text) => textWidth(text, size)));
  const half = (whole.length * labelLine) / 2;
  // Lines in flight move with every move, and would make the words jump.
  const near = lines.filter(({ fate, from, to }) => fate !== 'flying' && from.y <= y && to.y >= y);
  const on = (anchor: Label['anchor'], shift: number) => {
    const room = anchor === 'start' ? width - x - gap : x - gap - axisWidth;
    const length = Math.min(wanted, room);
    const x1 = anchor === 'start' ? x + gap : x - gap - length;
    const box = { x1, x2: x1 + length, y1: y + shift - half, y2: y + shift + half };
    const covers = lanes.map((lane) => lane.x).filter((at) => at > box.x1 && at < box.x2);
    const crossed = near.filter((line) => crosses(line, box));
    return { anchor, box, covers, room, cost: 100 * (wanted - length) + covers.length + 2 * crossed.length };
  };
  const outerFirst = x < width / 2 ? (['end', 'start'] as const) : (['start', 'end'] as const);
  const play = Math.min(half, row / 2 - half);
  const places = [0, -play, play].flatMap((shift) => outerFirst.map((anchor) => on(anchor, shift)));
  const { anchor, box, covers, room } = places.reduce((best, place) => (place.cost < best.cost ? place : best));
  return { anchor, box, covers, texts: whole.map((text) => clipped(text, size, room)) };
}
