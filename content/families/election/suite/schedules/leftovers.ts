/** An answer or a timer outlives the attempt that it belongs to. */
import type { Schedule, Trouble } from '../../world/schedule.ts';
import {
  type Calls,
  cut,
  expiredMs,
  fault,
  hangMs,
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

/** The hold ends during a pause, and the answer comes when the node has another. By then it leads, or a rival does. */
export function afterAnExpiry({ renewal }: Calls): Schedule[] {
  const late = (nodes: number, aim: Partial<Trouble>): Schedule =>
    schedule({
      starts: [0, expiredMs].slice(0, nodes),
      ttlMs: shortTtlMs,
      drains: false,
      troubles: [trouble({ ...aim, kind: 'slow-answer', ms: hangMs - 1_000, fault: pause(expiredMs + 1_000) })],
    });
  return [
    ...[0, 2].map((nth) => late(1, { nth })),
    ...[1, 2, 3].map((nth) => late(2, { nth })),
    late(1, { call: renewal }),
  ];
}

/** An impatient node starts again with another hold. The answer still comes, just before ZooKeeper's client gives up. */
export const afterATimeout: Schedule[] = [1, 2, 3, 4].map((nth) =>
  schedule({ ttlMs: longTtlMs, drains: false, troubles: [trouble({ nth, kind: 'slow-answer', ms: 3_200 })] }),
);

/** On the fastest network, a node has by then heard of a failure and tidied up, but hardly any back-off is over. */
export const backingOffMs = 15;

/** Node 0 is alone, and node 1 waits behind it. */
export const backingOff = (who: number, parts: Partial<Schedule>): Schedule =>
  schedule({ starts: inLine(who + 1), ttlMs: shortTtlMs, latencyMs: [1, 1], ...parts });

export const stopsInBackOffs = ({ opening, renewal }: Calls): Schedule[] =>
  [0, 1].flatMap((who) => {
    const thenStop = (parts: Partial<Trouble>): Trouble[] => [
      trouble({ who, fault: stop, faultAfterMs: backingOffMs, ...parts }),
    ];
    const paused = fault(placedAt, who, pause(expiredMs));
    const resumesAt = placedAt + expiredMs;
    // A node that will wait starts with the same call as one that will win.
    const aims = [
      ...upTo(5)
        .map((nth) => ({ nth }))
        .slice(who),
      { call: renewal },
    ];
    return [
      ...aims.map((aim) => backingOff(who, { troubles: thenStop({ ...aim, kind: 'lost-call' }) })),
      // It learns that its hold has ended: from its clock or a renewal, or on reconnecting.
      backingOff(who, { faults: [paused, fault(resumesAt + backingOffMs, who, stop)] }),
      backingOff(who, { faults: [paused], troubles: thenStop({ at: resumesAt, call: opening }) }),
      // Several tries have failed.
      backingOff(who, { faults: [fault(placedAt, who, cut(expiredMs, 'both', 0)), fault(resumesAt - 1, who, stop)] }),
    ];
  });
