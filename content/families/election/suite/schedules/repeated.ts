/**
 * One fault strikes a node again and again. Once no fault is recent, the time limits apply again, which exposes a
 * counter, a back-off or a fallback mode that never resets. A node joins only when it is needed, to save events.
 */
import { limits } from '../../world/limits.ts';
import type { FaultEffect, Fault, Schedule, Trouble } from '../../world/schedule.ts';
import {
  type Calls,
  crash,
  cut,
  expiredMs,
  expiryOf,
  fault,
  longTtlMs,
  pause,
  schedule,
  settledAt,
  shortTtlMs,
  stop,
  trouble,
} from './building-blocks.ts';
import {
  atItsPace,
  steadyFaults,
  inARow,
  inOffice,
  inTurn,
  lapsesAt,
  lessOften,
  noticedMs,
  often,
  type Ordeal,
  recoveredMs,
  steadily,
  type Strikes,
  withLongTtl,
} from './ordeals.ts';

/** By then a node that has just started counts as an heir, and one that has just won has had to renew. */
const joinedMs = 2_100;
/** A node that has not looked for this long either watches, or is slower than any hand-over. */
const lookedMs = 3_000;
/** A node may campaign afresh after each short fault, and must still stay within the limit on requests. */
const restMs = 1_300;

/** The leader stops just after its heir has looked, which is the worst moment for one that polls. */
function handOver({ looks }: Calls, at: number, leader: number, heir: number): Strikes {
  return {
    faults: [fault(at + lookedMs, leader, stop)],
    troubles: looks.map((call) => trouble({ at, who: heir, call, fault: stop, faultAfterMs: 70, victim: leader })),
  };
}

/** The node that has suffered must take over in time. It then leaves to a third, which must take over in time too. */
function thenInherits(
  calls: Calls,
  before: Ordeal & { starts: number[] },
  heir: number,
  leaves: FaultEffect,
): Schedule {
  const { overAt, ttlMs = shortTtlMs } = before;
  const calmAt = overAt + recoveredMs(ttlMs);
  const { faults, troubles } = handOver(calls, calmAt, 1 - heir, heir);
  const leadsAt = calmAt + lookedMs + limits.handOverMs;
  return schedule({
    ttlMs,
    starts: [...before.starts, leadsAt],
    faults: [...before.faults, ...faults, fault(leadsAt + joinedMs, heir, leaves)],
    troubles: [...before.troubles, ...troubles],
  });
}

/** The ordeal must strike node 1. */
export const asWaiter = (calls: Calls, ordeal: Ordeal, leaves: FaultEffect): Schedule =>
  thenInherits(calls, { ...ordeal, starts: [0, 600] }, 1, leaves);

/** It is alone, so it leads again after each fault. A last pause lets a rival in. */
function asDeposedLeader(calls: Calls, ordeal: Ordeal, leaves: FaultEffect): Schedule {
  const { faults, troubles, ttlMs = shortTtlMs } = ordeal;
  const overAt = lapsesAt(ordeal);
  const pausedMs = expiryOf(ttlMs) + limits.handOverMs;
  const all: Fault[] = [...faults, fault(overAt, 0, pause(pausedMs))];
  return thenInherits(
    calls,
    { faults: all, troubles, ttlMs, starts: [0, overAt + ttlMs], overAt: overAt + pausedMs },
    0,
    leaves,
  );
}

/** It must lead again, stay, and leave in time. */
function asLeader(ordeal: Ordeal, leaves: FaultEffect): Schedule {
  const { faults, troubles, overAt, ttlMs = shortTtlMs } = ordeal;
  // The lower limit on requests applies to the second of these windows.
  const calmAt = overAt + 2 * limits.paceWindowMs;
  return schedule({
    ttlMs,
    starts: [0, calmAt],
    faults: [...faults, fault(calmAt + joinedMs, 0, leaves)],
    troubles,
  });
}

/** A hold that has grown with the errors delays the heir most if it was long anyway, and has just been renewed. */
function crashAfterErrors({ renewal }: Calls): Schedule {
  const cutMs = 7_000;
  const calmAt = cutMs + recoveredMs(longTtlMs);
  return schedule({
    ttlMs: longTtlMs,
    lingers: true,
    starts: [0, calmAt - joinedMs],
    faults: [fault(0, 0, cut(cutMs, 'both', 0))],
    troubles: [trouble({ at: calmAt, call: renewal, fault: crash })],
    lastsMs: calmAt + longTtlMs,
  });
}

/** Each cut outlasts the longest hold. */
function refusals(who: number, times: number): Ordeal {
  const cutMs = expiryOf(longTtlMs);
  return withLongTtl(steadyFaults(who, times, cutMs + 1_700, cut(cutMs, 'both', 0)));
}

function ofAWaiter(calls: Calls): Schedule[] {
  const messages = (times: number, kind: Trouble['kind'], ms: number): Ordeal =>
    steadily(times, 1_500 + ms, (at) => ({
      troubles: ['any', calls.renewal].map((call) => trouble({ at, who: 1, call, withinMs: 1_200, kind, ms })),
    }));
  // Each breaks the watches, which then cannot go on from where they were. There are few, because a right node on
  // ZooKeeper may add a watcher each time, and all of them make requests when the leader goes.
  const blinks = steadily(12, 1_700, (at) => ({
    faults: [fault(at, 1, cut(400, 'calls', 0)), { kind: 'compaction', at: at + 100 }],
  }));
  const placedMs = 700;
  const recurs = { times: lessOften, everyMs: placedMs + expiredMs };
  const pauses = atItsPace(trouble({ who: 1, fault: pause(expiredMs), faultAfterMs: placedMs, recurs }));
  const silences = steadyFaults(1, 6, expiredMs + 1_700, cut(expiredMs, 'answers'));
  return [
    asWaiter(calls, refusals(1, 8), stop),
    asWaiter(calls, inTurn(silences, messages(6, 'slow-call', expiredMs)), crash),
    asWaiter(calls, pauses, stop),
    asWaiter(calls, withLongTtl(inTurn(blinks, messages(7, 'slow-answer', 600))), crash),
  ];
}

/** Several kinds of fault share a schedule, one kind after another, because the calm that follows is dear. */
function ofALeader(calls: Calls): Schedule[] {
  const { opening, claims, renewal } = calls;
  const expiries = (times: number, effect: FaultEffect): Trouble => inOffice(times, expiredMs + 100, { fault: effect });
  const failedTerms = atItsPace(
    inOffice(often, restMs, { kind: 'lost-answer' }),
    inOffice(lessOften, expiredMs, { kind: 'slow-call', ms: expiredMs }),
    expiries(12, cut(expiredMs, 'both', 0)),
  );
  const failedCampaigns = atItsPace(
    inARow(lessOften, opening, { kind: 'lost-call', ms: noticedMs }),
    ...claims.flatMap((claim) => [
      inARow(12, claim, { kind: 'lost-call', ms: noticedMs }),
      inARow(12, claim, { kind: 'lost-answer', ms: noticedMs }),
      inARow(lessOften, claim, { kind: 'slow-answer', ms: longTtlMs + 100 }),
    ]),
  );
  const badLines = atItsPace(
    inARow(often, 'any', { kind: 'lost-answer', ms: noticedMs }),
    inARow(12, renewal, { kind: 'lost-answer' }),
    expiries(lessOften, cut(expiredMs, 'answers')),
    inOffice(12, 1_700, { fault: cut(400, 'calls', 0) }),
  );
  return [
    asDeposedLeader(calls, atItsPace(expiries(often, pause(expiredMs))), crash),
    asDeposedLeader(calls, failedTerms, stop),
    asDeposedLeader(calls, withLongTtl(failedCampaigns), stop),
    asDeposedLeader(calls, refusals(0, 5), stop),
    crashAfterErrors(calls),
    asLeader(badLines, stop),
    asLeader(steadyFaults(0, 6, 800, { kind: 'crash', ms: 100 }), stop),
    asLeader(atItsPace(inOffice(lessOften, restMs, { kind: 'slow-answer', ms: 600 })), crash),
  ];
}

export const repeated = (calls: Calls): Schedule[] => [
  // No fault at all, for a node that is too slow from the start.
  schedule(handOver(calls, settledAt, 0, 1)),
  ...ofAWaiter(calls),
  ...ofALeader(calls),
];
