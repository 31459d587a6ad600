/**
 * Lays out a trace as a space-time diagram: pure geometry in pixels, for any size of drawing. Time runs down, with one
 * lane per node; a horizontal diagram swaps the axes when it is drawn. The layout computes a violation's causal cone
 * itself, from process order and messages.
 */
import { wordsOf } from '#content/find-words.ts';
import { type Column, hiddenEvents } from '#content/words/columns.ts';
import type { LegendWords } from '#content/words/diagram-words.ts';
import { keyLanes } from '#content/words/key-lanes.ts';
import { lanesOf, playedByJudge } from '#content/words/lanes.ts';
import type { Telling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type Line, usualFolds } from '#ui/execution/story/fold.ts';
import { causality } from '#ui/execution/story/happened-before.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';
import type { Label } from '../labels/labels.ts';
import { placeWords } from '../labels/place-words.ts';
import { pastOf } from '../shapes/cone.ts';
import type { Point } from '../shapes/geometry.ts';
import { type GroupHead, groupHeads, type Head, headsOf, withHeadRoom } from '../shapes/heads.ts';
import { columnsFor } from '../shapes/lane-order.ts';
import type { Marks, Plan, SpaceTimeOptions } from '../shapes/picture-marks.ts';
import { type Direction, type Measures, measuresOf, type Size } from '../shapes/sizes.ts';
import { textWidth } from '../shapes/text-width.ts';
import { onTheAxis, spansHours, type Tick, ticksOf } from '../shapes/ticks.ts';

export interface SpaceTimeLayout extends Marks {
  size: Size;
  direction: Direction;
  measures: Measures;
  width: number;
  height: number;
  heads: Head[];
  groups: GroupHead[];
  ticks: Tick[];
  labels: Label[];
  legendWords: LegendWords;
  /** Each event's position along the time axis in pixels, including folded events. */
  ys: readonly number[];
  /** Where the events that a fold of lanes hides would be, by index. */
  hiddenAt: Readonly<Record<number, Point>>;
}

export function layoutSpaceTime(trace: Trace, options: SpaceTimeOptions): SpaceTimeLayout {
  const { width, size, direction = 'down', violatedAt, causes = [] } = options;
  const measures = withAxisFor(trace, withHeadRoom(trace, measuresOf(size, direction), direction), direction);
  const direct = causality(trace);
  const broken = violatedAt !== undefined && direct[violatedAt] ? violatedAt : undefined;
  const cone = broken === undefined ? null : pastOf(direct, [broken, ...causes]);
  const unfolded = options.unfolded ?? keyLanes({ trace, causes, violatedAt });
  const columns = columnsFor(trace, unfolded);
  const foldedLanes = new Set(columns.flatMap(({ lanes, isFold }) => (isFold ? lanes : [])));
  const { xs, gap } = lanesAcross(trace, columns, width, measures);
  const cited = new Set(broken === undefined ? causes : [...causes, broken]);
  const folded = foldedBy(options.lines ?? usualFolds(trace, cited));
  const hidden = hiddenEvents(trace, unfolded, cited);
  const { diagram } = wordsOf(trace);
  const spans = diagram.spans(trace, cited);
  const rivals = broken === undefined ? { lanes: [], labels: [] } : diagram.rivals(trace, broken);
  const across = { gap, xs, columns, foldedLanes, hidden };
  const plan = { trace, diagram, rivals, options, direct, measures, broken, cone, folded, spans, ...across };
  const telling =
    options.telling ?? (measures.words ? tellingOf(trace, { violatedAt, causes, rule: options.rule }) : null);
  const { marks, labels, scale } = filled(plan, telling);
  const { rule } = marks;
  const ticks = measures.axis > 0 ? ticksOf(trace, scale, causes, direction, folded) : [];
  return {
    ...marks,
    size,
    direction,
    measures,
    width,
    height: options.height ?? marks.span.y2 + 4,
    heads: measures.words ? headsOf(trace, xs, width, direction, foldedLanes) : [],
    groups: measures.words ? groupHeads(trace, xs, { gap, from: measures.axis, to: width }, direction) : [],
    ticks: ticks.filter((tick) => !rule || isClearOf(rule, tick, direction)),
    legendWords: diagram.legend,
    labels,
    ys: scale.ys,
    hiddenAt: Object.fromEntries(
      [...hidden].map((index) => [index, { x: xs[trace.events[index]!.node] ?? 0, y: scale.ys[index]! }]),
    ),
  };
}

const isClearOf = (rule: Tick, { y, text }: Tick, direction: Direction): boolean =>
  Math.abs(y - rule.y) > (direction === 'down' ? 14 : textWidth(text + rule.text, 11) / 2 + 12);

/** Widens the axis for later moments, which have longer labels. */
function withAxisFor(trace: Trace, measures: Measures, direction: Direction): Measures {
  if (direction === 'right' || measures.axis === 0) return measures;
  const { events } = trace;
  const moments = spansHours(trace) ? events.map(({ at }) => at) : events.slice(-1).map(({ at }) => at);
  const longest = Math.max(0, ...new Set(moments.map((at) => textWidth(onTheAxis(trace, at), 11))));
  const letterRoom = events.some((_, index) => wordsOf(trace).turnLetter(trace, index) !== '') ? 7 : 0;
  return { ...measures, axis: Math.max(measures.axis, Math.min(74, longest + letterRoom + 12)) };
}

/** Lays out the diagram, then again with taller rows if much of the room would stay empty. */
function filled(plan: Plan, telling: Telling | null) {
  const usual = placeWords(plan, telling);
  const { fill = 0 } = plan.options;
  const { top, row } = plan.measures;
  const { y2 } = usual.marks.span;
  const wider = Math.min(3, (fill - 8 - top) / Math.max(1, y2 - top));
  return wider > 1.05 ? placeWords({ ...plan, measures: { ...plan.measures, row: row * wider } }, telling) : usual;
}

/** Pixels beside a wordy last lane on a phone. */
const wordyRoom = 74;

/**
 * Spaces the lanes evenly. If the judge plays all but one of three or more nodes, that one gets extra room for its
 * labels. So does the kata's wordy lane, if it comes last.
 */
function lanesAcross(
  trace: Trace,
  columns: readonly Column[],
  width: number,
  { axis, side }: Measures,
): { xs: number[]; gap: number } {
  const nodes = columns.length;
  const places = lanesOf(trace).map((lane) => columns.findIndex(({ lanes }) => lanes.includes(lane)));
  if (nodes === 1) return { xs: places.map(() => (axis + width) / 2), gap: (width - axis) / 2 };
  const isNarrow = side > 0.24 && side < 0.5;
  const isAlone = isNarrow && nodes > 2 && places[0] === 0 && playedByJudge(trace).size === nodes - 1;
  const left = nodes === 2 ? Math.max(side, 0.5) : isAlone ? 0.8 : side;
  const endsWordy = isNarrow && places[wordsOf(trace).diagram.wordyLane(trace)] === nodes - 1;
  const gap = endsWordy
    ? (width - axis - wordyRoom) / (nodes - 1 + left)
    : (width - axis) / (nodes - 1 + left + (nodes === 2 ? left : side));
  return { xs: places.map((place) => axis + gap * (left + place)), gap };
}

/** Maps each folded event to the text of its fold. */
function foldedBy(lines: readonly Line[]): ReadonlyMap<number, string> {
  const folded = new Map<number, string>();
  for (const line of lines) {
    if (line.kind === 'fold') for (let index = line.first; index <= line.last; index++) folded.set(index, line.what);
  }
  for (const line of lines) if (line.kind === 'event') folded.delete(line.index);
  return folded;
}
