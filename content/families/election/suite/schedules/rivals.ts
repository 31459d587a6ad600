/**
 * A rival leads and leaves while a node is held up at each of its calls. The election then looks as it did before, but
 * a revision, a number or a token that the node remembers is out of date.
 */
import { limits } from '../../world/limits.ts';
import type { Fault, Schedule, Trouble } from '../../world/schedule.ts';
import {
  cut,
  expiredMs,
  fault,
  inLine,
  longTtlMs,
  pause,
  placedAt,
  schedule,
  shortTtlMs,
  stop,
  trouble,
  upTo,
} from './building-blocks.ts';

interface Place {
  /** Without the rival. */
  nodes: number;
  aim: Partial<Trouble>;
  faults?: Fault[];
}

const heir = (aim: Partial<Trouble>): Place => ({
  nodes: 2,
  aim: { at: placedAt, who: 1, ...aim },
  faults: [fault(placedAt, 0, stop)],
});
const leader: Place = { nodes: 1, aim: { who: 'leader', call: 'all' } };

/** The node finds the election empty, finds a leader, or sees that leader go. */
const calls: Place[] = [
  ...upTo(6).map((nth) => ({ nodes: 1, aim: { nth } })),
  ...upTo(4).map((nth) => ({ nodes: 2, aim: { who: 1, nth } })),
  ...upTo(3).map((nth) => heir({ nth })),
];
const places = [...calls, heir({ call: 'notice' })];

const latencyMs = [2, 4] as const;
/** By then the old leader has let go. */
const rivalStartsMs = 40;
/** Leaves time for a term, even if the rival waits 2 s before it campaigns. */
const termMs = 2_200;

const withRival = ({ nodes, aim, faults = [] }: Place, ttlMs: number, fate: Partial<Trouble>): Schedule =>
  schedule({
    starts: [...inLine(nodes), rivalStartsMs],
    ttlMs,
    latencyMs,
    faults,
    troubles: [trouble({ ...aim, ...fate, rival: nodes })],
    // Later calls only repeat a renewal or a poll.
    lastsMs: (aim.at ?? 0) + (aim.who === 'leader' ? ttlMs : 1_000),
    drains: false,
  });

const outlastingMs = expiredMs + limits.handOverMs;

export const rivals: Schedule[] = [
  // The node's hold survives. The shortest delay is for a node that distrusts slow answers.
  ...places.map((place) => withRival(place, longTtlMs, { kind: 'slow-answer', ms: termMs })),
  ...calls.map((place) => withRival(place, longTtlMs, { kind: 'slow-call', ms: termMs })),
  ...places.map((place) => withRival(place, shortTtlMs, { kind: 'slow-answer', ms: 200 })),
  // Its hold ends, which lets in a rival that had to queue behind it.
  ...[...places, leader].map((place) => withRival(place, shortTtlMs, { fault: pause(outlastingMs) })),
  withRival(leader, shortTtlMs, { fault: cut(outlastingMs) }),
];

/** The call then takes as long as the contract allows. */
const longestMs = limits.callMsMax - latencyMs[1];

export const rivalsInHangs: Schedule[] = [
  ...[...places, leader].map((place) => withRival(place, shortTtlMs, { kind: 'slow-answer', ms: longestMs })),
  ...[...calls, leader].map((place) => withRival(place, shortTtlMs, { kind: 'slow-call', ms: longestMs })),
];
