/** Lays out each lane: its look over time, its crashes, restarts and pauses, and any records that it holds. */
import { wordsOf } from '#content/find-words.ts';
import type { Column } from '#content/words/columns.ts';
import type { LaneLook } from '#content/words/diagram-words.ts';
import { playedByJudge } from '#content/words/lanes.ts';
import { conditionEndedBy, faults, isNodeFault, type NodeFaultKind } from '#contract/verdict/faults.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { isOfNetwork } from '#ui/execution/story/happened-before.ts';

export interface Stretch {
  y1: number;
  y2: number;
}

interface LaneStroke extends Stretch {
  /** `judge` means that the judge plays this node, so only its messages are known. A `fold` is several nodes. */
  look: LaneLook | 'down' | 'judge' | 'fold';
}

export interface Lane {
  node: number;
  x: number;
  strokes: LaneStroke[];
  crashes: number[];
  restarts: number[];
  pauses: Stretch[];
  /** The records that the lane holds, side by side if there are several keys. */
  records: RecordStroke[];
}

export interface RecordStroke extends Stretch {
  x: number;
  /** `endless` lies on top of its record's own stroke. */
  look: Exclude<LaneLook, 'plain'> | 'expired' | 'endless';
}

/** All lanes in one pass over the events, from `top` to `bottom`. */
export function layoutLanes(
  trace: Trace,
  columns: readonly Column[],
  xs: readonly number[],
  ys: readonly number[],
  span: [number, number],
): Lane[] {
  const [top, bottom] = span;
  const ofTheJudge = playedByJudge(trace);
  const pens = new Map<number, Pen>();
  for (const { lanes, isFold } of columns.toSorted((one, other) => one.lanes[0]! - other.lanes[0]!)) {
    const node = lanes[0]!;
    pens.set(node, new Pen(node, xs[node]!, top, isFold ? 'fold' : ofTheJudge.has(node) ? 'judge' : 'plain'));
  }
  const { laneLook } = wordsOf(trace).diagram;
  trace.events.forEach((event, index) => {
    const pen = pens.get(event.node);
    const y = ys[index]!;
    if (!pen || pen.look === 'fold' || isOfNetwork(event)) return;
    if (isNodeFault(event.kind)) pen.suffer(event.kind, laneLook(event), y);
    else if (pen.look !== 'down') pen.turn(laneLook(event), y);
  });
  return [...pens.values()].map((pen) => pen.end(bottom));
}

/** Draws one lane from the top to the bottom. */
class Pen {
  readonly lane: Lane;
  look: LaneStroke['look'];
  private pausedSince: number | null = null;
  private since: number;

  constructor(node: number, x: number, top: number, look: LaneStroke['look']) {
    this.lane = { node, x, strokes: [], crashes: [], restarts: [], pauses: [], records: [] };
    this.look = look;
    this.since = top;
  }

  turn(next: LaneStroke['look'], y: number): void {
    if (next === this.look) return;
    if (y > this.since) this.lane.strokes.push({ look: this.look, y1: this.since, y2: y });
    this.look = next;
    this.since = y;
  }

  /** `look` is how the lane continues, unless the fault takes the node down. */
  suffer(kind: NodeFaultKind, look: LaneLook, y: number): void {
    const condition = faults[kind].leaves;
    const ended = conditionEndedBy(kind);
    if (condition === 'down') this.lane.crashes.push(y);
    if (ended === 'down') this.lane.restarts.push(y);
    if (condition === 'paused') this.pausedSince ??= y;
    if (ended === 'paused') this.resume(y);
    this.turn(condition === 'down' ? 'down' : look, y);
  }

  private resume(y: number): void {
    if (this.pausedSince !== null) this.lane.pauses.push({ y1: this.pausedSince, y2: y });
    this.pausedSince = null;
  }

  end(bottom: number): Lane {
    this.resume(bottom);
    this.lane.strokes.push({ look: this.look, y1: this.since, y2: bottom });
    return this.lane;
  }
}
