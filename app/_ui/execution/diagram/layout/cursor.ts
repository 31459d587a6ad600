/** The diagram's state after one event: how much is uncovered, and which messages are in flight. */
import { bisect } from '#ui/execution/story/bisect.ts';
import type { Point } from '../shapes/geometry.ts';
import type { MessageLine } from '../shapes/message-line.ts';
import type { SpaceTimeLayout } from './layout.ts';

export interface Stop {
  /** Pixels along the time axis: `y` for the event, `edge` for the start of the veil. */
  y: number;
  edge: number;
  /** The event's mark, or its place in a fold of lanes; absent if it is in a fold of repeats. */
  at?: Point;
  broken: boolean;
}

/** Pixels below an event that belong to it. */
const ahead = 12;

export function stopAt(layout: SpaceTimeLayout, index: number, violatedAt?: number): Stop | null {
  const { ys, events, height } = layout;
  const y = ys[index];
  if (y === undefined) return null;
  const next = ys[index + 1];
  // Events at the same height look simultaneous.
  const edge = next === undefined ? height : next > y ? Math.min(y + ahead, (y + next) / 2) : y + ahead / 2;
  return { y, edge, at: markOf(events, index) ?? layout.hiddenAt[index], broken: index === violatedAt };
}

/** The points at which the visible `messages` cross the edge of the veil. */
export function flightsAt(messages: readonly MessageLine[], { edge }: Stop, index: number): Point[] {
  return messages.flatMap(({ from, to, send, receive }): Point[] => {
    if ((send ?? receive ?? 0) > index || (receive !== undefined && receive <= index) || to.y <= edge) return [];
    const part = Math.max(0, (edge - from.y) / (to.y - from.y || 1));
    return [{ x: from.x + (to.x - from.x) * part, y: edge }];
  });
}

/** Marks are in trace order. */
function markOf(events: SpaceTimeLayout['events'], index: number): Point | undefined {
  const mark = events[bisect(events, (one) => one.index < index)];
  return mark?.index === index ? mark : undefined;
}
