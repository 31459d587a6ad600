/** Lays out each message as a line from its send to its end: received, lost, or still in flight when the trace ends. */
import { wordsOf } from '#content/find-words.ts';
import { playedByJudge } from '#content/words/lanes.ts';
import { isLate, type Passage, passagesOf } from '#content/words/passages.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { namesOf } from '#ui/execution/story/names.ts';
import type { CutBand } from './cuts.ts';
import { outwards, type Point } from './geometry.ts';
import type { MessageLine } from './message-line.ts';
import { repliesAfterRequests } from './replies.ts';
import type { TimeScale } from './time-scale.ts';

interface Place {
  xs: readonly number[];
  scale: TimeScale;
  cuts: readonly CutBand[];
  /** Where the lanes end. */
  bottom: number;
  /** The usual vertical drop of a message, in pixels. */
  fall: number;
  /** The extra pixels that an event got for its label. Its message starts that much higher. */
  room: ReadonlyMap<number, number>;
  /** Events that are not drawn. */
  folded: ReadonlyMap<number, string>;
  foldedLanes: ReadonlySet<number>;
  /** The events of those lanes that are not drawn. */
  hidden: ReadonlySet<number>;
  isLit: (event: number) => boolean;
  /** Whether to draw a message without a receive event strongly. `toJudge` means that the judge plays its receiver. */
  isSentLit: (send: number, toJudge: boolean) => boolean;
  /** Messages that arrive after the end of a trace that was cut. */
  arrivesLater: ReadonlySet<number>;
}

/** More stray messages than this hide the point of the diagram. */
const mostStrays = 3;

export function layoutMessages(trace: Trace, place: Place): MessageLine[] {
  const { xs, folded, foldedLanes, hidden } = place;
  const ofTheJudge = playedByJudge(trace);
  const { tone, lateAfter, requestAmong, blamesUndelivered } = wordsOf(trace).diagram;
  const usualMost = lateAfter(trace);
  const isHidden = (index: number | undefined) => index === undefined || folded.has(index) || hidden.has(index);
  const lines: MessageLine[] = [];
  for (const passage of passagesOf(trace, place.arrivesLater)) {
    const { message, send, receive, duplicate } = passage;
    if (folded.size + hidden.size > 0 && isHidden(send) && isHidden(receive)) continue;
    if (foldedLanes.has(message.from) && foldedLanes.has(message.to)) continue;
    const start = xs[send === undefined ? message.from : trace.events[send]!.node];
    const goal = xs[receive === undefined ? message.to : trace.events[receive]!.node];
    if (start === undefined || goal === undefined || (send === undefined && !ofTheJudge.has(message.from))) continue;
    const straight = endsOf(passage, start, goal, place);
    const ends = start === goal ? looped(straight, -outwards(xs, start)) : straight;
    const late = isLate(trace, passage, usualMost);
    const isMissed = blamesUndelivered && (late || ends.fate === 'lost') && send !== undefined && place.isLit(send);
    const lit =
      receive === undefined ? isMissed || place.isSentLit(send!, ofTheJudge.has(message.to)) : place.isLit(receive);
    lines.push({ id: message.id, message, tone: tone(trace, message), send, receive, lit, late, duplicate, ...ends });
  }
  const told = ofTheJudge.size > 0 ? repliesAfterRequests(lines, requestAmong) : bundled(trace, lines, place);
  const strays = told.filter(isStray);
  return strays.length > mostStrays ? told.filter((line) => !isStray(line)) : told;
}

/** Names each message's end in a fold. An event's messages to one fold share a line, unless their receipts are drawn. */
function bundled(trace: Trace, lines: readonly MessageLine[], { xs, foldedLanes, hidden }: Place): MessageLine[] {
  const { id } = namesOf(trace);
  const bundles = new Map<string, { line: MessageLine; receivers: Set<number> }>();
  return lines.flatMap((line) => {
    const { message, send, receive, fate } = line;
    if (foldedLanes.has(message.from)) return [{ ...line, foldedEnd: `from ${id(message.from)}` }];
    if (!foldedLanes.has(message.to)) return [line];
    const key = `${send} ${xs[message.to]} ${fate} ${message.type}`;
    const bundle = bundles.get(key);
    if (bundle && (receive === undefined || hidden.has(receive))) {
      const { size } = bundle.receivers.add(message.to);
      if (size > 1) bundle.line.foldedEnd = `to ${size} nodes`;
      bundle.line.lit ||= line.lit;
      return [];
    }
    const named = { ...line, foldedEnd: `to ${id(message.to)}` };
    if (!bundle) bundles.set(key, { line: named, receivers: new Set([message.to]) });
    return [named];
  });
}

/** Pixels from a lane to the outer side of a message to its own sender. */
const loopWidth = 20;

/** A message to its own sender returns to the lane only if it arrives. */
function looped<Ends extends Pick<MessageLine, 'fate' | 'from' | 'to'>>(
  ends: Ends,
  side: number,
): Ends & Pick<MessageLine, 'loop'> {
  const { fate, from, to } = ends;
  const x = from.x + side * loopWidth;
  return {
    ...ends,
    to: fate === 'received' ? to : { x, y: to.y },
    loop: { from: { x, y: from.y }, to: { x, y: to.y } },
  };
}

/** Still in flight at the end, and not part of the story. */
const isStray = ({ fate, lit }: MessageLine): boolean => fate === 'flying' && !lit;

function endsOf({ send, receive, arrives, fate }: Passage, start: number, goal: number, place: Place) {
  const { scale, bottom, fall, room } = place;
  if (receive !== undefined) {
    const to = { x: goal, y: scale.ys[receive]! };
    const from = {
      x: start,
      y: send === undefined ? to.y - fall * 0.6 - (room.get(receive) ?? 0) * 0.7 : scale.ys[send]!,
    };
    return { fate: 'received' as const, from, to };
  }
  const from = { x: start, y: scale.ys[send!]! };
  const along = (part: number, y: number): Point => ({ x: start + (goal - start) * part, y: Math.min(bottom, y) });
  switch (fate) {
    case 'received':
    case 'taken':
      return {
        fate: 'received' as const,
        from,
        to: along(1, arrives === undefined ? from.y + fall * 0.6 : Math.max(from.y + 4, scale.at(arrives))),
      };
    case 'down':
      return { fate: 'lost' as const, from, to: along(0.94, Math.max(from.y + fall * 0.4, scale.at(arrives!))) };
    case 'lost': {
      const band = place.cuts.find(
        ({ edge, y1, y2 }) => from.y >= y1 - 1 && from.y <= y2 && (edge - start) * (edge - goal) < 0,
      );
      return { fate, from, to: along(band ? (band.edge - start) / (goal - start) : 0.62, from.y + fall * 0.5) };
    }
    case 'flying': {
      // One that arrives long after the end still shows where it goes.
      const falls = arrives === undefined ? fall * 1.6 : Math.max(fall, Math.min(fall * 4, scale.at(arrives) - from.y));
      return { fate, from, to: along(Math.min(0.9, (bottom - from.y) / falls), from.y + falls) };
    }
    default:
      return fate satisfies never;
  }
}
