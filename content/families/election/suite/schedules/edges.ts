/** Answers that land at the end of their caller's proof, while the service still keeps the hold. */
import type { Edge, Schedule, Trouble } from '../../world/schedule.ts';
import {
  type Calls,
  cut,
  fault,
  inLine,
  pause,
  placedAt,
  schedule,
  shortTtlMs,
  stop,
  trouble,
  ttlMs,
  upTo,
} from './building-blocks.ts';

/** A message, and what differs from an election with one node. */
type Place = Partial<Schedule> & { aim: Partial<Trouble> };

export function onTheEdge({ aim, ...parts }: Place, edge: Partial<Edge>): Schedule {
  const late = trouble({ ...aim, kind: 'slow-answer', edge: { of: 'held', offsetMs: 0, afterPause: false, ...edge } });
  return schedule({ starts: [0], ttlMs: shortTtlMs, latencyMs: [3, 5], lingers: true, troubles: [late], ...parts });
}

/** A timer may be 1 ms late, so these are the nearest times that are surely before and after. */
const eitherSide = [-2, 2];

const handOver = { starts: inLine(2), faults: [fault(placedAt, 0, stop)] };
const ofTheFirst = (calls: number): Place[] => upTo(calls).map((nth) => ({ aim: { nth } }));
const ofTheHeir: Place[] = [
  ...upTo(3).map((nth) => ({ ...handOver, aim: { at: placedAt, who: 1, nth } })),
  { ...handOver, aim: { at: placedAt, who: 1, call: 'notice' } },
];

export function edges({ renewal }: Calls): Schedule[] {
  const renews = { at: 500, call: renewal };
  const places: Place[] = [
    ...ofTheFirst(6),
    ...ofTheHeir,
    ...upTo(4).map((nth) => ({ starts: inLine(2), aim: { who: 1, nth } })),
    ...upTo(2).map((nth) => ({ faults: handOver.faults, aim: { at: placedAt, nth } })),
    { starts: inLine(2), aim: { ...renews, who: 1 } },
    // A leader that watches hears of a newcomer, which proves nothing about its own hold.
    { starts: [0, 900], aim: { at: 900, call: 'notice' } },
    { aim: { ...renews, nth: 1 }, ttlMs: 5_000, lastsMs: 8_000 },
  ];
  return [
    ...places.flatMap((place) => eitherSide.map((offsetMs) => onTheEdge(place, { offsetMs }))),
    // A program's safety margin moves its own edge forward.
    ...[...eitherSide, -40, -90, -140, -190, -280, -450, -700, -950].map((offsetMs) =>
      onTheEdge({ aim: renews, ttlMs }, { offsetMs }),
    ),
    // No further answer comes, and a pause shifts a ticker against the proof's end. The step divides no round tick.
    ...upTo(9).map((nth) =>
      schedule({
        starts: [0],
        latencyMs: [1, 1],
        faults: [fault(2_200, 0, pause(500 + 57 * nth))],
        troubles: [trouble({ at: 1_000, fault: cut(ttlMs + 100) })],
      }),
    ),
  ];
}

/** Each also stands for longer ticks with a margin below it. Every place gets the first list. */
const commonTicksMs = [25, 100];
const otherTicksMs = [10, 50, 150, 200, 250, 300, 500];
/** The node ticks 1 ms before the answer, and next 2 ms after the proof's end, which is just too late. */
const withinATick = (tickMs: number): Partial<Edge> => ({ offsetMs: 3 - tickMs, afterPause: true });

/** An answer lets a node lead on a proof that has more time left than its margin, but less than its tick. */
export function lastMoments({ renewal }: Calls): Schedule[] {
  const renews: Place = { aim: { at: 500, call: renewal } };
  return [
    ...[...ofTheFirst(4), ...ofTheHeir].flatMap((place) =>
      commonTicksMs.map((ms) => onTheEdge(place, withinATick(ms))),
    ),
    // Most designs win with their second or third call.
    ...[1, 2].flatMap((nth) => otherTicksMs.map((ms) => onTheEdge({ aim: { nth } }, withinATick(ms)))),
    ...[...commonTicksMs, ...otherTicksMs].map((ms) => onTheEdge(renews, { ...withinATick(ms), of: 'given' })),
    ...eitherSide.map((offsetMs) => onTheEdge(renews, { of: 'given', offsetMs })),
  ];
}
