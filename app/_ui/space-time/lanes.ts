/** One node's line down the page: its role by stretch, where it was down, paused, or came back; on a store's, what it holds. */
import type { Trace } from '../../../contract/trace.ts';
import type { Role } from './vocabulary.ts';
import { playedByJudge, roleOf } from './vocabulary.ts';

export interface Stretch {
  y1: number;
  y2: number;
}

export interface LaneStroke extends Stretch {
  /** `judge`: nothing is known of this node but its messages. */
  role: Role | 'down' | 'judge';
}

export interface Lane {
  node: number;
  x: number;
  strokes: LaneStroke[];
  crashes: number[];
  restarts: number[];
  pauses: Stretch[];
  /** Claims and completed records, beside one another where there are several keys. */
  records: RecordStroke[];
}

export interface RecordStroke extends Stretch {
  x: number;
  look: 'claim' | 'completed';
}

/** All lanes in one pass over the events, from `top` to `bottom`. */
export function layoutLanes(trace: Trace, xs: readonly number[], ys: readonly number[], span: [number, number]): Lane[] {
  const [top, bottom] = span;
  const ofTheJudge = playedByJudge(trace);
  const pens = xs.map((x, node) => new Pen(node, x, top, ofTheJudge.has(node) ? 'judge' : 'follower'));
  trace.events.forEach(({ node, kind, state }, i) => {
    const pen = pens[node];
    const y = ys[i]!;
    if (!pen) return;
    switch (kind) {
      case 'drop':
      case 'duplicate':
      case 'partition':
      case 'heal':
        return;
      case 'crash':
        pen.lane.crashes.push(y);
        return pen.turn('down', y);
      case 'restart':
        pen.lane.restarts.push(y);
        return pen.turn(roleOf(state), y);
      case 'pause':
        pen.pausedSince ??= y;
        return pen.turn(roleOf(state), y);
      case 'resume':
        pen.resume(y);
        return pen.turn(roleOf(state), y);
      default:
        if (pen.role !== 'down') pen.turn(roleOf(state), y);
    }
  });
  return pens.map((pen) => pen.end(bottom));
} // prettier-ignore

/** Draws one lane from the top to the bottom. */
class Pen {
  readonly lane: Lane;
  role: LaneStroke['role'];
  pausedSince: number | null = null;
  private since: number;

  constructor(node: number, x: number, top: number, role: LaneStroke['role']) {
    this.lane = { node, x, strokes: [], crashes: [], restarts: [], pauses: [], records: [] };
    this.role = role;
    this.since = top;
  }

  turn(next: LaneStroke['role'], y: number): void {
    if (next === this.role) return;
    if (y > this.since) this.lane.strokes.push({ role: this.role, y1: this.since, y2: y });
    this.role = next;
    this.since = y;
  }

  resume(y: number): void {
    if (this.pausedSince !== null) this.lane.pauses.push({ y1: this.pausedSince, y2: y });
    this.pausedSince = null;
  }

  end(bottom: number): Lane {
    this.resume(bottom);
    this.lane.strokes.push({ role: this.role, y1: this.since, y2: bottom });
    return this.lane;
  }
}
