/**
 * A diagram cut off after its first events, for stepping through it. Nothing moves when the next event appears, and
 * nothing reveals which events will matter.
 */
import { barUntil } from '../shapes/bars.ts';
import type { Lane, Stretch } from '../shapes/lanes.ts';
import type { MessageLine } from '../shapes/message-line.ts';
import type { SpaceTimeLayout } from './layout.ts';

/** Lanes continue this many pixels below the latest event, so that the reader sees a message leave. */
const ahead = 14;

/** `shown` counts the events that have happened, at least one. */
export function soFar(layout: SpaceTimeLayout, shown: number): SpaceTimeLayout {
  const events = layout.events.filter(({ index }) => index < shown);
  const now = Math.min(layout.height, (events.at(-1)?.y ?? 0) + ahead);
  const messages = layout.messages.map((line) => sentSoFar(line, shown, now));
  return {
    ...layout,
    rule: null,
    cone: [],
    rivals: [],
    events: events.map((mark) => ({
      ...mark,
      lit: true,
      badge: undefined,
      badgeAt: undefined,
      broken: false,
      paired: false,
    })),
    lanes: layout.lanes.map((lane) =>
      until(lane, new Set(events.filter(({ x }) => x === lane.x).map(({ y }) => y)), now),
    ),
    ticks: layout.ticks.filter(({ y }) => y <= now),
    breaks: layout.breaks.filter(({ y }) => y <= now),
    bars: layout.bars.flatMap((bar) => barUntil(bar, now) ?? []),
    cuts: layout.cuts.filter(({ y1 }) => y1 <= now).map((cut) => ({ ...cut, y2: Math.min(cut.y2, now) })),
    messages: messages.filter((line) => line !== null),
    labels: layout.labels
      .filter(
        ({ since, about, y2 }) => since < shown && about.kind !== 'rival' && (about.kind === 'event' || y2 <= now),
      )
      .map((label) => ({ ...label, broken: false, faint: false })),
  };
}

/** Null if the message has not been sent yet. One that has not arrived is in flight. */
function sentSoFar(line: MessageLine, shown: number, now: number): MessageLine | null {
  const { from, to, send, receive } = line;
  if ((send ?? receive ?? 0) >= shown) return null;
  const arrived = receive === undefined ? to.y <= now : receive < shown;
  if (arrived) return { ...line, lit: true };
  const flown = Math.min(1, (now - from.y) / Math.max(1, to.y - from.y));
  const reached = { x: from.x + (to.x - from.x) * flown, y: from.y + (to.y - from.y) * flown };
  return { ...line, lit: true, fate: 'flying', receive: undefined, to: reached };
}

/** `happened` holds the positions of the lane's events so far. A stretch that begins anywhere else is in the future. */
function until(lane: Lane, happened: ReadonlySet<number>, now: number): Lane {
  const strokes = lane.strokes.filter(({ y1 }, index) => index === 0 || happened.has(y1));
  const cut = <S extends Stretch>(one: S): S => ({ ...one, y2: Math.min(one.y2, now) });
  return {
    ...lane,
    strokes: strokes.map((stroke, index) => (index === strokes.length - 1 ? { ...stroke, y2: now } : stroke)),
    pauses: lane.pauses.filter(({ y1 }) => happened.has(y1)).map(cut),
    // A record expires without an event.
    records: lane.records
      .filter(({ y1, look }) => (look === 'expired' ? y1 <= now - ahead : happened.has(y1)))
      .map(cut),
    crashes: lane.crashes.filter((y) => happened.has(y)),
    restarts: lane.restarts.filter((y) => happened.has(y)),
  };
}
