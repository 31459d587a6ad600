/** The visible part of a layout, so that a trace of 50,000 events costs no more to show than one of 50. */
import type { Box, Point, Segment } from '../shapes/geometry.ts';
import type { Lane, Stretch } from '../shapes/lanes.ts';
import type { SpaceTimeLayout } from './layout.ts';

export interface Window {
  /** Pixels along the time axis. */
  from: number;
  to: number;
}

/** The window moves in steps of this many pixels. Nothing is redrawn within a step. */
const step = 600;

/** The window for `inSight` pixels from `offset` on, plus a step on either side. */
export function windowAt(offset: number, inSight: number): Window {
  const first = Math.floor(offset / step) - 1;
  const last = Math.ceil((offset + inSight) / step) + 1;
  return { from: first * step, to: last * step };
}

export function within(layout: SpaceTimeLayout, { from, to }: Window): SpaceTimeLayout {
  if (from <= 0 && to >= layout.height) return layout;
  const isNear = (y: number) => y >= from && y <= to;
  const runsBy = (one: Segment) => Math.max(one.from.y, one.to.y) >= from && Math.min(one.from.y, one.to.y) <= to;
  const reaches = ({ y1, y2 }: Stretch) => y2 >= from && y1 <= to;
  const lane = (one: Lane): Lane => ({
    ...one,
    // Shortening a stroke would shift its dashes, so strokes are kept whole or left out.
    strokes: one.strokes.filter(reaches),
    records: one.records.filter(reaches),
    pauses: one.pauses.filter(reaches),
    crashes: one.crashes.filter(isNear),
    restarts: one.restarts.filter(isNear),
  });
  return {
    ...layout,
    lanes: layout.lanes.map(lane),
    breaks: layout.breaks.filter(({ y }) => isNear(y)),
    bars: layout.bars.filter(reaches),
    cuts: layout.cuts.filter(reaches),
    messages: layout.messages.filter(runsBy),
    events: layout.events.filter(({ y }) => isNear(y)),
    cone: layout.cone.filter(runsBy),
    ticks: layout.ticks.filter(({ y }) => isNear(y)),
    labels: layout.labels.filter(reaches),
  };
}

/** Pixels on either side of an event, for its label. */
const labelRoom = 44;

/**
 * How far to scroll a diagram of which `room` pixels show, so that the first of `events` is in view, with as many of
 * the others as fit.
 */
export function offsetShowing(ys: readonly number[], events: readonly number[], room: number): number {
  const { from, to } = spanOf(ys, events, room);
  return Math.max(0, (from + to - room) / 2);
}

/** From the highest to the lowest of the events that fit. The first always does. */
function spanOf(ys: readonly number[], events: readonly number[], room: number): Window {
  const [first = 0, ...others] = events.flatMap((index) => ys[index] ?? []);
  let from = first;
  let to = first;
  for (const y of others) {
    if (Math.max(to, y) - Math.min(from, y) > room - 2 * labelRoom) continue;
    from = Math.min(from, y);
    to = Math.max(to, y);
  }
  return { from, to };
}

/** The room for a verdict's diagram, in pixels. */
export interface PaneRoom {
  /** The height of the pane, or of the screen if the page scrolls as a whole. */
  pane: number;
  /** How much of that is left below the verdict's text, before the reader scrolls. May be negative. */
  left: number;
}

/** Pixels to leave for the button below a diagram, unless that makes it lower than `usualHeight`. */
const buttonRoom = 56;
const usualHeight = 352;
/** With fewer pixels left, the reader must scroll the pane anyway, so the diagram may be as high as the pane. */
const leastLeft = 256;

/**
 * Sizes and scrolls a verdict's diagram. It fills its pane's first screen, and shows the first of `events`, with as
 * many of the others as fit. If it grew further, the pane's edge would hide marks, and the numbers that lead to them. The
 * lanes' pinned names cover `heads` pixels at its top.
 */
export function windowShowing(
  ys: readonly number[],
  events: readonly number[],
  { pane, left }: PaneRoom,
  heads = 21,
): { height: number; offset: number } {
  const headRoom = heads + 3;
  const lengthOf = ({ from, to }: Window): number => to - from + 2 * labelRoom + headRoom;
  const firstScreen = left < leastLeft ? Math.max(pane, leastLeft) : left;
  const span = spanOf(ys, events, firstScreen - headRoom);
  const height = Math.ceil(Math.max(lengthOf(span), firstScreen - buttonRoom, Math.min(firstScreen, usualHeight)));
  return { height, offset: events.length === 0 ? 0 : Math.max(0, (span.from + span.to - height - headRoom) / 2) };
}

export type Side = 'above' | 'below' | 'left' | 'right';

/** Pixels that a mark needs inside an edge, so that its number can be read. */
const markRoom = 6;

/** The side of `sight` beyond which a point lies; null if it is in sight. Both are in the screen's directions. */
export function sideBeyond({ x1, y1, x2, y2 }: Box, { x, y }: Point): Side | null {
  if (y < y1 + markRoom) return 'above';
  if (y > y2 - markRoom) return 'below';
  return x < x1 + markRoom ? 'left' : x > x2 - markRoom ? 'right' : null;
}
