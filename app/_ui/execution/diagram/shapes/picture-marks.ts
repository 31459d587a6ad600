/** Positions everything in a diagram except its labels: lanes, events, messages and other marks. */
import type { Column, Unfolded } from '#content/words/columns.ts';
import type { DiagramWords, Rivals } from '#content/words/diagram-words.ts';
import type { Telling } from '#content/words/telling.ts';
import type { Span, Trace } from '#contract/verdict/trace.ts';
import type { Line } from '#ui/execution/story/fold.ts';
import type { Causality } from '#ui/execution/story/happened-before.ts';
import { type Bar, layoutBars } from './bars.ts';
import { coneStrokes } from './cone.ts';
import { type CutBand, layoutCuts } from './cuts.ts';
import type { Box, Point, Segment } from './geometry.ts';
import { type Lane, layoutLanes } from './lanes.ts';
import { type EventMark, layoutEvents } from './marks.ts';
import type { MessageLine } from './message-line.ts';
import { layoutMessages } from './messages.ts';
import { layoutRecords } from './records.ts';
import { layoutRequests } from './request-bars.ts';
import type { Direction, Measures, Size } from './sizes.ts';
import { eventOnTheAxis } from './ticks.ts';
import { type Break, type TimeScale, timeScale } from './time-scale.ts';

export interface SpaceTimeOptions {
  size: Size;
  /** Pixels across the lanes. */
  width: number;
  /** Pixels along the time axis. If given, the diagram is squeezed to fit. */
  height?: number;
  /** Pixels along the time axis to fill if possible. A short diagram spreads out. */
  fill?: number;
  /** Whether to spend more work on a shorter diagram with as many words. */
  tight?: boolean;
  /** Pixels along the time axis. Later events and messages get no labels, which are most of the work. */
  labelledTo?: number;
  direction?: Direction;
  /** Index of the event at which the rule broke; without one nothing is faded. */
  violatedAt?: number;
  /** The broken rule's id, for the words at the violation. */
  rule?: string;
  /** Indices of the events a message cites, in the order of its sentence. */
  causes?: readonly number[];
  /** Messages that arrive after the end of a trace that was cut. */
  arrivesLater?: ReadonlySet<number>;
  /** The diagram skips the time of the folded lines. Default: it folds repeated polls. */
  lines?: readonly Line[];
  /** Default: the key lanes of a large cluster, and all lanes of a small one. */
  unfolded?: Unfolded;
  /** Saves building another, if the caller already has one. */
  telling?: Telling;
}

/** Everything but the words. */
export interface Marks {
  lanes: Lane[];
  breaks: readonly Break[];
  cuts: CutBand[];
  bars: Bar[];
  messages: MessageLine[];
  /** Rings on the rule's line, for the other lanes that share in the violation. */
  rivals: Point[];
  events: EventMark[];
  /** One stroke per lane and per message within the cone. */
  cone: Segment[];
  rule: { x1: number; x2: number; y: number; text: string } | null;
  /** From the first lane to the last, and from where lanes begin to where they end. */
  span: Box;
}

/** What does not change when events get more room. */
export interface Plan {
  trace: Trace;
  diagram: DiagramWords;
  rivals: Rivals;
  options: SpaceTimeOptions;
  direct: Causality;
  measures: Measures;
  /** `gap` is the distance between two lanes, and `xs` their positions, in pixels. */
  gap: number;
  xs: readonly number[];
  columns: readonly Column[];
  /** The lanes that share a fold, and those of their events that are not drawn. */
  foldedLanes: ReadonlySet<number>;
  hidden: ReadonlySet<number>;
  broken?: number;
  cone: ReadonlySet<number> | null;
  folded: ReadonlyMap<number, string>;
  /** The spans that get a bar. */
  spans: readonly Span[];
}

/** `room` gives events extra pixels, by index. */
export function layoutMarks(plan: Plan, room: ReadonlyMap<number, number>) {
  const { trace, diagram, options, direct, measures, xs, broken, cone, folded, foldedLanes, hidden } = plan;
  const { causes = [] } = options;
  const { top, row } = measures;
  const proportional = options.size === 'art';
  const free = timeScale(trace, direct, { top, row, proportional, folded, hidden, room });
  const lowest = free.ys.at(-1) ?? top;
  const scale = options.height
    ? squeezed(free, top, (options.height - measures.bottom - top) / Math.max(1, lowest - top))
    : free;
  const { ys, breaks } = scale;
  // The last event's extra room goes below it.
  const bottom = (ys.at(-1) ?? top) + measures.bottom + (room.get(ys.length) ?? 0);
  const fall = options.height ? (row * (options.height - top)) / Math.max(1, lowest - top) : row;
  const cuts = layoutCuts(trace, xs, scale, bottom);
  const messages = layoutMessages(trace, {
    xs,
    scale,
    cuts,
    bottom,
    fall,
    folded,
    foldedLanes,
    hidden,
    room,
    isLit: (event) => !cone || cone.has(event),
    // The sentence is about what a cited event sent, such as a call, even if only the judge received it.
    isSentLit: (send, toJudge) =>
      !cone || (causes.includes(send) && (toJudge || causes.length === 1 || diagram.labelsEveryMessage)),
    arrivesLater: options.arrivesLater ?? new Set(),
  });
  const lanes = layoutLanes(trace, plan.columns, xs, ys, [measures.words ? top - 24 : 0, bottom]);
  const records = diagram.records(trace);
  const holder = records && lanes[records.lane];
  if (holder) holder.records = layoutRecords(records, holder.x, scale, bottom);
  const rivals = plan.rivals.lanes.map((node) => ({ x: xs[node]!, y: ys[broken!]! }));
  const hasRivals = rivals.length > 0;
  const left = Math.min(...xs);
  const right = Math.max(...xs);
  const ruleEnds = measures.words ? { x1: measures.axis, x2: options.width } : { x1: left - 8, x2: right + 8 };
  const beside = Math.min(plan.gap * 0.4, left - measures.axis);
  const waits = diagram.requests(trace).filter(({ lane }) => !foldedLanes.has(lane));
  const requests = layoutRequests(waits, { xs, ys, bottom, room: beside, cited: new Set(causes) });
  const marks: Marks = {
    lanes,
    breaks,
    cuts,
    bars: measures.words ? [...layoutBars(plan.spans, xs, scale, bottom), ...requests] : [],
    messages,
    rivals,
    events: layoutEvents(trace, direct, xs, ys, { broken, causes, cone, hasRivals, folded, hidden }),
    cone: cone ? coneStrokes(trace, cone, messages, xs, ys) : [],
    rule: broken === undefined ? null : { ...ruleEnds, y: ys[broken]!, text: eventOnTheAxis(trace, broken) },
    span: { x1: left, x2: right, y1: top, y2: bottom },
  };
  return { marks, scale };
}

function squeezed(scale: TimeScale, top: number, by: number): TimeScale {
  const at = (y: number) => top + (y - top) * by;
  return {
    ...scale,
    ys: scale.ys.map(at),
    breaks: scale.breaks.map((cut) => ({ ...cut, y: at(cut.y) })),
    at: (moment) => at(scale.at(moment)),
  };
}
