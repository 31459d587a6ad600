/** The causal cone of a violation: the past of the violating event and of every event that its sentence cites. */
import type { Trace } from '#contract/verdict/trace.ts';
import { type Causality, causalPast } from '#ui/execution/story/happened-before.ts';
import type { Segment } from './geometry.ts';
import type { MessageLine } from './message-line.ts';

/** The cited events and all that happened before any of them. For two leaders, that covers both paths to leadership. */
export function pastOf(direct: Causality, cited: readonly number[]): Set<number> {
  const past = new Set<number>();
  for (const index of cited) {
    if (direct[index] && !past.has(index)) for (const earlier of causalPast(direct, index)) past.add(earlier);
  }
  return past;
}

/** The highlighter's strokes, along the lanes and messages inside the cone. */
export function coneStrokes(
  trace: Trace,
  cone: ReadonlySet<number>,
  messages: readonly MessageLine[],
  xs: readonly number[],
  ys: readonly number[],
): Segment[] {
  /** By position, because the lanes of a fold share one. */
  const onLanes = new Map<number, Segment>();
  trace.events.forEach(({ node }, index) => {
    const x = xs[node];
    if (x === undefined || !cone.has(index)) return;
    const y = ys[index]!;
    const stroke = onLanes.get(x);
    if (stroke) stroke.to.y = y;
    else onLanes.set(x, { from: { x, y }, to: { x, y } });
  });
  const along = messages.filter((line) => line.receive !== undefined && cone.has(line.receive));
  return [...onLanes.values(), ...along.map(({ from, to }) => ({ from, to }))];
}
