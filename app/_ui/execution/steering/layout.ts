/** Where a position's lanes, marks and lines stand, in pixels. Pure. Time runs down, one row per mark. */
import type { Line, Position, Stroke } from '#contract/game/steering.ts';
import type { BoxSize } from '#ui/browser/use-box.ts';
import { type Point, round, type Segment } from '../diagram/shapes/geometry.ts';

/** Where the moves' numbers end. */
export const axisWidth = 34;

/** The names above the diagram and the state below it share these. */
export interface Columns {
  /** Left of the first lane's column, for the moves' numbers and the facts' names. */
  gutter: number;
  lane: number;
  /** Right of the last lane's column. */
  margin: number;
}

/** What the words beside an outer lane need. */
const labelRoom = 128;

export function columnsOf(width: number, lanes: number): Columns {
  const least = width < 520 ? 76 : 92;
  const widest = (width - least) / lanes;
  // The lanes move closer to leave that room, unless they would be cramped.
  const closer = (width - 2 * labelRoom - axisWidth) / Math.max(lanes - 1, 1);
  if (closer < 90 || closer >= widest) return { gutter: least, lane: widest, margin: 0 };
  const margin = Math.max(0, labelRoom - closer / 2);
  const gutter = Math.max(least, margin + axisWidth);
  return { gutter, lane: (width - gutter - margin) / lanes, margin };
}

export type PlacedLine = Segment & { index: number } & (
    | { fate: 'arrived' | 'lost' }
    | { fate: 'flying'; letter: string }
  );

export interface Layout extends BoxSize {
  lanes: { x: number; strokes: { stroke: Stroke; from: number; to: number }[] }[];
  /** From one mark to the next. */
  row: number;
  /** One per mark. */
  points: Point[];
  lines: PlacedLine[];
}

/** A label has two lines, so rows shrink no further and the diagram scrolls. */
const rowMin = 34;
const rowMax = 84;
/** From one letter's centre to the next. */
const ticketStep = 25;
/** From the last row of letters to the lower edge. */
export const ticketMargin = 20;

/** At least as high as `box`. Of the lines that have not ended, it places only those in `flights`. */
export function layOut(position: Position, box: BoxSize): Layout {
  const { lanes, marks, lines } = position;
  const columns = columnsOf(box.width, lanes.length);
  const xOf = (lane: number): number => round(columns.gutter + (lane + 0.5) * columns.lane);
  const tickets = ticketsOf(position, columns);
  const foot = 30 + ticketStep * Math.max(0, ...tickets.map(({ tier }) => tier + 1));
  const row = Math.max(rowMin, Math.min(rowMax, (box.height - foot) / (marks.length + 0.2)));
  const height = Math.max(box.height, Math.floor(marks.length * row + foot));
  const points = marks.map(({ lane }, mark) => ({ x: xOf(lane ?? 0), y: round((mark + 0.7) * row) }));

  const ended = lines.flatMap((line, index): PlacedLine[] => {
    if (line.endedAt === null) return [];
    const from = points[line.sentAt]!;
    const end = points[line.endedAt]!;
    if (hasArrived(position, line)) return [{ index, fate: 'arrived', from, to: end }];
    const to = { x: round(xOf(line.to) + sideOf(position, line) * columns.lane * 0.4), y: end.y };
    if (marks[line.endedAt]!.lane === null) points[line.endedAt] = to;
    return [{ index, fate: 'lost', from, to }];
  });
  const flying = tickets.map(({ index, letter, offset, tier }): PlacedLine => {
    const { sentAt, to: lane } = lines[index]!;
    const to = { x: xOf(lane) + offset, y: height - ticketMargin - tier * ticketStep };
    return { index, fate: 'flying', letter, from: points[sentAt]!, to };
  });

  const placed = lanes.map(({ stroke }, lane) => ({ x: xOf(lane), strokes: [{ stroke, from: 0, to: height }] }));
  for (const [mark, { lane, stroke }] of marks.entries()) {
    if (lane === null || !stroke) continue;
    const { strokes } = placed[lane]!;
    const last = strokes.at(-1)!;
    if (last.stroke === stroke) continue;
    last.to = points[mark]!.y;
    strokes.push({ stroke, from: last.to, to: height });
  }
  return { width: box.width, height, row, lanes: placed, points, lines: [...flying, ...ended] };
}

/** How near a line in flight may come to the centre of another's mark. */
const clearance = 12;

/** The control point of a curve that misses the marks on its way. The line stays straight if no bow helps. */
export function bendOf({ from, to }: Segment, marks: readonly Point[]): Point {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const isClear = (bow: number) =>
    marks.every(({ x, y }) => {
      const t = (x - from.x) / dx;
      const gap = Math.abs(from.y + dy * t * (1 + bow * (1 - t)) - y);
      const slope = (dy * (1 + bow * (1 - 2 * t))) / dx;
      return t <= 0 || t >= 1 || gap >= clearance * Math.hypot(1, slope);
    });
  const bow = [0, 0.3, -0.3, 0.6, -0.6, 0.9, -0.9].find(isClear) ?? 0;
  return { x: round(from.x + dx / 2), y: round(from.y + (dy * (1 + bow)) / 2) };
}

const hasArrived = ({ marks }: Position, { endedAt, to }: Line): boolean =>
  endedAt !== null && marks[endedAt]!.lane === to;

/** The side of its receiver from which a line comes. */
const sideOf = ({ marks }: Position, { sentAt, to }: Line): number => ((marks[sentAt]!.lane ?? 0) > to ? 1 : -1);

/** A flight's letter waits beside its receiver, within that lane's column. Further ones pile up in tiers. */
function ticketsOf(position: Position, { lane }: Columns) {
  const nearest = Math.min(20, lane / 4);
  const abreast = Math.max(1, Math.floor((lane / 2 - nearest) / ticketStep + 0.5));
  const queues = Map.groupBy(position.flights, ({ line: index }) => {
    const line = position.lines[index]!;
    return `${line.to} ${sideOf(position, line)}`;
  });
  return [...queues.values()].flatMap((queue) =>
    queue.map(({ line: index, letter }, place) => ({
      index,
      letter,
      offset: sideOf(position, position.lines[index]!) * (nearest + (place % abreast) * ticketStep),
      tier: Math.floor(place / abreast),
    })),
  );
}

/** These marks, and all that happened before one of them. */
export function coneOf(position: Position, shown: readonly number[]): Set<number> {
  const arrivals = Map.groupBy(position.lines, (line) => (hasArrived(position, line) ? line.endedAt : null));
  const cone = new Set(shown);
  const litLanes = new Set<number | null>();
  for (let mark = position.marks.length - 1; mark >= 0; mark--) {
    const { lane } = position.marks[mark]!;
    if (!cone.has(mark) && !litLanes.has(lane)) continue;
    cone.add(mark);
    if (lane !== null) litLanes.add(lane);
    for (const { sentAt } of arrivals.get(mark) ?? []) cone.add(sentAt);
  }
  return cone;
}
