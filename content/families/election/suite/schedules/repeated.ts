/**
 * One fault strikes a node again and again. Once no fault is recent, the time limits apply again, which exposes a
 * counter, a back-off or a fallback mode that never resets. A node joins only when it is needed, to save events.
 */
import { limits } from '../../world/limits.ts';
import type { Blow, Fault, Schedule, Trouble } from '../../world/schedule.ts';
import {
  type Calls,
  crash,
  cut,
  expiredMs,
  fault,
  longTtlMs,
  pause,
  placedAt,
  schedule,
  settledAt,
  shortTtlMs,
  stop,
  trouble,
  upTo,
} from './building-blocks.ts';

const recoveredMs = shortTtlMs + limits.recoverPlusMs + 100;
/** By then a node that has just started counts as an heir, and one that has just won has had to renew. */
const joinedMs = 2_100;
/** A node that has not looked for this long either watches, or is slower than any hand-over. */
const lookedMs = 3_000;

type Strikes = Pick<Schedule, 'faults' | 'troubles'>;

interface Ordeal {
  times: number;
  /** The fault is over within this time. */
  everyMs: number;
  strike(at: number, who: number): Partial<Strikes>;
}

const blows = (times: number, everyMs: number, blow: Blow): Ordeal => ({
  times,
  everyMs,
  strike: (at, who) => ({ faults: [fault(at, who, blow)] }),
});

const firstOf = (names: readonly string[], times: number, fate: Partial<Trouble>): Trouble[] =>
  names.flatMap((call) => upTo(times).map((nth) => trouble({ call, nth, ...fate })));

/** A node opens a hold or claims only when it has to, so these troubles follow its own pace. */
function inARow(troubles: readonly Trouble[]): Ordeal {
  const withinMs = 7 * expiredMs;
  return {
    times: 1,
    everyMs: withinMs,
    strike: (_, who) => ({ troubles: troubles.map((one) => ({ ...one, who, withinMs })) }),
  };
}

function inflicted({ times, everyMs, strike }: Ordeal, who: number): Strikes & { overAt: number } {
  const all = upTo(times).map((nth) => strike(placedAt + nth * everyMs, who));
  return {
    faults: all.flatMap(({ faults = [] }) => faults),
    troubles: all.flatMap(({ troubles = [] }) => troubles),
    overAt: placedAt + times * everyMs,
  };
}

/** The leader stops just after its heir has looked, which is the worst moment for one that polls. */
function handOver({ looks }: Calls, at: number, leader: number, heir: number): Strikes {
  return {
    faults: [fault(at + lookedMs, leader, stop)],
    troubles: looks.map((call) => trouble({ at, who: heir, call, blow: stop, blowAfterMs: 70, victim: leader })),
  };
}

/** The node that has suffered must take over in time. It then leaves to a third, which must take over in time too. */
function thenInherits(
  calls: Calls,
  before: Strikes & { starts: number[]; overAt: number },
  heir: number,
  leaves: Blow,
): Schedule {
  const calmAt = before.overAt + recoveredMs;
  const { faults, troubles } = handOver(calls, calmAt, 1 - heir, heir);
  const leadsAt = calmAt + lookedMs + limits.handOverMs;
  return schedule({
    ttlMs: shortTtlMs,
    starts: [...before.starts, leadsAt],
    faults: [...before.faults, ...faults, fault(leadsAt + joinedMs, heir, leaves)],
    troubles: [...before.troubles, ...troubles],
  });
}

const asWaiter = (calls: Calls, ordeal: Ordeal, leaves: Blow): Schedule =>
  thenInherits(calls, { ...inflicted(ordeal, 1), starts: [0, 600] }, 1, leaves);

/** It is alone, so it leads again after each fault. A last pause lets a rival in. */
function asDeposedLeader(calls: Calls, ordeal: Ordeal, leaves: Blow): Schedule {
  const { faults, troubles, overAt } = inflicted(ordeal, 0);
  const pausedMs = expiredMs + limits.handOverMs;
  const all: Fault[] = [...faults, fault(overAt, 0, pause(pausedMs))];
  return thenInherits(
    calls,
    { faults: all, troubles, starts: [0, overAt + shortTtlMs], overAt: overAt + pausedMs },
    0,
    leaves,
  );
}

/** It must lead again, stay, and leave in time. */
function asLeader(ordeal: Ordeal, leaves: Blow): Schedule {
  const { faults, troubles, overAt } = inflicted(ordeal, 0);
  const calmAt = overAt + recoveredMs;
  return schedule({
    ttlMs: shortTtlMs,
    starts: [0, calmAt],
    faults: [...faults, fault(calmAt + joinedMs, 0, leaves)],
    troubles,
  });
}

/** A hold that has grown with the errors delays the heir most if it was long anyway, and has just been renewed. */
function crashAfterErrors({ renewal }: Calls): Schedule {
  const cutMs = 7_000;
  const calmAt = cutMs + longTtlMs + limits.recoverPlusMs + 100;
  return schedule({
    ttlMs: longTtlMs,
    lingers: true,
    starts: [0, calmAt - joinedMs],
    faults: [fault(0, 0, cut(cutMs, 'both', 0))],
    troubles: [trouble({ at: calmAt, call: renewal, blow: crash })],
    lastsMs: calmAt + longTtlMs,
  });
}

export function repeated(calls: Calls): Schedule[] {
  const messages = (times: number, kind: Trouble['kind'], ms: number): Ordeal => ({
    times,
    everyMs: 1_500 + ms,
    strike: (at, who) => ({
      troubles: ['any', calls.renewal].map((call) => trouble({ at, who, call, withinMs: 1_200, kind, ms })),
    }),
  });
  const expiries = blows(12, expiredMs + 1_700, cut(expiredMs, 'both', 0));
  const hangs = blows(7, expiredMs + 1_700, cut(expiredMs, 'answers'));
  const pauses = blows(7, expiredMs + 1_700, pause(expiredMs));
  const crashes = blows(6, 800, { kind: 'crash', ms: 100 });
  const slowAnswers = messages(7, 'slow-answer', 600);
  const slowCalls = messages(6, 'slow-call', expiredMs);
  const lostClaims = inARow(firstOf(calls.claims, 7, { kind: 'lost-answer' }));
  const lateWins = inARow(firstOf(calls.claims, 7, { kind: 'slow-answer', ms: shortTtlMs + 100 }));
  const refusals = inARow(firstOf([calls.opening, ...calls.claims], 12, { kind: 'lost-call' }));
  // Each breaks the watches, which then cannot go on from where they were.
  const blinks: Ordeal = {
    times: 12,
    everyMs: 1_700,
    strike: (at, who) => ({ faults: [fault(at, who, cut(400, 'calls', 0)), { kind: 'compaction', at: at + 100 }] }),
  };
  return [
    // No fault at all, for a node that is too slow from the start.
    schedule(handOver(calls, settledAt, 0, 1)),
    asWaiter(calls, { ...expiries, times: 8 }, stop),
    asWaiter(calls, { ...hangs, times: 6 }, crash),
    asWaiter(calls, pauses, stop),
    asWaiter(calls, blinks, crash),
    asWaiter(calls, slowAnswers, stop),
    asWaiter(calls, slowCalls, stop),
    asDeposedLeader(calls, expiries, stop),
    asDeposedLeader(calls, pauses, crash),
    asDeposedLeader(calls, slowCalls, stop),
    asDeposedLeader(calls, lostClaims, stop),
    asDeposedLeader(calls, lateWins, stop),
    asDeposedLeader(calls, refusals, stop),
    crashAfterErrors(calls),
    asLeader(hangs, stop),
    asLeader(crashes, stop),
    asLeader(blinks, stop),
    asLeader(slowAnswers, crash),
    asLeader(messages(12, 'lost-answer', 0), stop),
  ];
}
