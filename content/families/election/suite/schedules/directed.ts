/**
 * The fixed schedules with one or two faults. Programs differ in which calls they make, so most of these aim at "the
 * nth call" of a node, and sweep n.
 */
import type { Fault, Schedule, Trouble } from '../../world/schedule.ts';
import {
  beyondMs,
  blink,
  type Calls,
  crash,
  cut,
  fault,
  hangMs,
  inLine,
  pause,
  placedAt,
  schedule,
  settledAt,
  stop,
  trouble,
  ttlMs,
  upTo,
} from './building-blocks.ts';

const leaderStops = fault(placedAt, 0, stop);
const neighbours = (from: number): Fault[] => [
  { kind: 'traffic', at: from },
  { kind: 'compaction', at: from + 1 },
];

export const calm: Schedule[] = [
  schedule({ lastsMs: 2 * ttlMs }),
  schedule({ starts: [0], fresh: true, renamed: true }),
  schedule({ starts: [0, 0, 0, 0, 0], fresh: true, lastsMs: settledAt }),
  schedule({ starts: [0, 0, 0], fresh: true, latencyMs: [10, 10] }),
  schedule({ starts: [0, 0, 0], latencyMs: [1, 20], seed: 2, lastsMs: settledAt }),
  schedule({ starts: inLine(3), ttlMs: 2_000, lastsMs: 24_000 }),
  schedule({ starts: [0, 7_000], ttlMs: 5_000, latencyMs: [20, 20], lastsMs: 12_000 }),
  schedule({ starts: inLine(3), faults: [100, 1_000, 2_000, settledAt].flatMap(neighbours) }),
];

export const departures: Schedule[] = [
  ...[stop, crash].flatMap((effect) => [
    schedule({ starts: inLine(5), faults: [fault(settledAt, 'leader', effect)] }),
    schedule({ starts: inLine(3), faults: [fault(settledAt, 1, effect)] }),
    schedule({ starts: inLine(5), faults: [fault(settledAt, 2, effect)] }),
    // The heir has only just run for long enough to count.
    schedule({ starts: [0, 1_390], ttlMs: 5_000, faults: [fault(settledAt + 400, 'leader', effect)] }),
  ]),
  schedule({ starts: inLine(5), faults: [fault(settledAt, 4, stop)] }),
  ...[50, ttlMs / 2, beyondMs].flatMap((ms) => [
    schedule({ faults: [fault(settledAt, 'leader', { kind: 'crash', ms })] }),
    schedule({ starts: [0], faults: [fault(settledAt, 'leader', { kind: 'crash', ms })] }),
    schedule({ starts: inLine(3), faults: [fault(settledAt, 1, { kind: 'crash', ms })] }),
  ]),
];

/** The places in a campaign: the first node wins, the second waits, and then the first stops and the second wins. */
const places: { aim: Partial<Trouble>; faults: Fault[] }[] = [
  ...[0, 1].flatMap((who) => upTo(6).map((nth) => ({ aim: { who, nth }, faults: [] }))),
  ...upTo(3).map((nth) => ({ aim: { at: placedAt, who: 1, nth }, faults: [leaderStops] })),
  { aim: { at: placedAt, who: 1, call: 'notice' }, faults: [leaderStops] },
];
/** A third node is there to win if the second fails. */
const atEveryPlace = (...fates: Partial<Trouble>[]): Schedule[] =>
  places.flatMap(({ aim, faults }) =>
    fates.map((fate) =>
      schedule({ starts: inLine(2 + faults.length), faults, troubles: [trouble({ ...aim, ...fate })] }),
    ),
  );

/** A renewal's answer takes these shares of a hold's time, and may be the last that the node gets. */
const lateRenewals = (call: string, shares: readonly number[]): Schedule[] =>
  shares.flatMap((share) => {
    const late = trouble({ at: 500, call, kind: 'slow-answer', ms: Math.round(share * ttlMs) });
    return [schedule({ troubles: [late] }), schedule({ starts: [0], troubles: [{ ...late, fault: cut(2 * ttlMs) }] })];
  });

export const lateAnswers = ({ renewal }: Calls): Schedule[] => [
  ...atEveryPlace({ kind: 'slow-answer', ms: ttlMs / 2, fault: cut(2 * ttlMs) }, { kind: 'slow-call', ms: beyondMs }),
  ...lateRenewals(renewal, [0.3, 0.45, 0.6]),
  // The last that a leader hears is of a newcomer.
  schedule({ starts: [0, 700], troubles: [trouble({ at: 700, call: 'notice', fault: cut(beyondMs) })] }),
];

export const staleAnswers = ({ renewal }: Calls): Schedule[] => [
  ...atEveryPlace({ kind: 'slow-answer', ms: beyondMs }),
  ...lateRenewals(renewal, [0.7, 0.8, 0.9, 0.97, 1.1]),
];

/** The revision that a node has just read is history by the time it watches from there. */
export const compactions: Schedule[] = atEveryPlace({ fault: { kind: 'compaction' } });

const losses = [0, hangMs].flatMap((ms): Partial<Trouble>[] => [
  { kind: 'lost-call', ms },
  { kind: 'lost-answer', ms },
]);

export const lostCalls = ({ renewal }: Calls): Schedule[] => [
  ...atEveryPlace(...losses.slice(0, 2), losses[3]!),
  ...losses.flatMap((loss) => [
    ...[0, 1].map((who) => schedule({ troubles: [trouble({ at: 500, who, call: renewal, ...loss })] })),
    ...upTo(2).map((nth) => schedule({ faults: [leaderStops], troubles: [trouble({ at: placedAt, nth, ...loss })] })),
  ]),
  // A release that is answered late, or arrives when its claim has passed to another.
  ...(['slow-answer', 'slow-call'] as const).flatMap((kind) =>
    upTo(2).map((nth) =>
      schedule({ faults: [leaderStops], troubles: [trouble({ at: placedAt, nth, kind, ms: beyondMs })] }),
    ),
  ),
];

export const faultsAtEveryAwait: Schedule[] = [
  ...atEveryPlace(
    { fault: pause(beyondMs) },
    { fault: stop },
    { fault: { kind: 'crash', ms: 100 } },
    { fault: cut(beyondMs, 'both', 0) },
  ),
  // The answer outlasts a `stop` that waits a little for it.
  ...upTo(6).map((nth) =>
    schedule({ starts: [0], troubles: [trouble({ nth, kind: 'slow-answer', ms: 1_500, fault: stop })] }),
  ),
];

/**
 * The node ahead goes between two calls of the one behind it, and nothing else happens that would make that one look
 * again. The release may take more than one call, so the answer is also held up a little.
 */
export const races: Schedule[] = upTo(7).flatMap((nth) =>
  [{}, { kind: 'slow-answer', ms: 150 } as const].flatMap((fate) => {
    const race = (aim: Partial<Trouble>, parts: Partial<Schedule>): Schedule =>
      schedule({ latencyMs: [10, 10], troubles: [trouble({ nth, fault: stop, ...fate, ...aim })], ...parts });
    const third = { starts: inLine(3) };
    return [
      race({ who: 1, victim: 0 }, {}),
      race({ who: 2, victim: 1 }, third),
      ...(nth < 3
        ? [race({ at: settledAt, who: 2, victim: 0 }, { ...third, faults: [fault(settledAt, 1, stop)] })]
        : []),
    ];
  }),
);

/** One fault moves a deadline that is counted wrongly, or a back-off, and only another shows it. */
export const oneAfterAnother = ({ renewal, claims }: Calls): Schedule[] => [
  // It wins after a late answer, and no renewal gets through.
  ...upTo(3).flatMap((late) =>
    [300, 1_200].map((ms) =>
      schedule({
        starts: [0],
        troubles: [
          trouble({ nth: late, kind: 'slow-answer', ms }),
          ...upTo(8).map((nth) => trouble({ call: renewal, nth, kind: 'lost-call', ms: hangMs })),
        ],
      }),
    ),
  ),
  // The answer to a claim is lost, and then so is a call of the search for it, or the hold ends first.
  ...[0, 1].flatMap((nth) => {
    const lost = (parts: Partial<Trouble>): Trouble[] =>
      claims.map((call) => trouble({ call, nth, kind: 'lost-answer', ...parts }));
    const twice = (who: number, later: number): Schedule =>
      schedule({
        starts: inLine(who + 1),
        troubles: [...lost({ who }), trouble({ who, nth: later, kind: 'lost-answer' })],
      });
    return [
      ...[0, 1].flatMap((who) => [twice(who, 3), twice(who, 4)]),
      schedule({ troubles: lost({ ms: hangMs, fault: cut(beyondMs) }) }),
    ];
  }),
  // It learns of a cut late, or only once its hold is nearly over, and never gets back in time.
  ...[100, 1_000, 2_000, 2_800].map((ms) =>
    schedule({ starts: [0], faults: [fault(settledAt, 0, cut(beyondMs)), fault(settledAt + 1, 0, pause(ms))] }),
  ),
];

export const pauses: Schedule[] = [
  ...[0.4, 0.6, 0.9, 1.05].flatMap((share) =>
    [0, 450, 900].map((phase) =>
      schedule({
        // A rival matters only if the hold can end.
        starts: inLine(share < 0.5 ? 1 : 2),
        faults: [fault(settledAt + phase, 'leader', pause(Math.round(share * ttlMs)))],
      }),
    ),
  ),
  ...[[0], inLine(2)].map((starts) => schedule({ starts, faults: [fault(settledAt, 'leader', pause(beyondMs))] })),
  // Told to stop as it wakes, when its claim is another's.
  schedule({ faults: [fault(settledAt, 0, pause(beyondMs)), fault(settledAt + 100, 0, stop)] }),
  // A waiting node's own claim ends, and so does the one before it.
  ...[stop, crash].flatMap((effect) =>
    [100, beyondMs + 500].map((later) =>
      schedule({
        starts: inLine(3),
        faults: [fault(placedAt, 1, pause(beyondMs)), fault(placedAt + later, 0, effect)],
      }),
    ),
  ),
];

export const cuts: Schedule[] = [
  ...(['both', 'answers'] as const).flatMap((direction) =>
    [0, hangMs].flatMap((noticeMs) => [
      ...[300, 0.6 * ttlMs, 2 * ttlMs + 3_100].map((ms) =>
        schedule({ faults: [fault(settledAt, 'leader', cut(ms, direction, noticeMs))] }),
      ),
      schedule({ faults: [fault(placedAt, 1, cut(beyondMs, direction, noticeMs))] }),
    ]),
  ),
  // Losing only the calls differs from losing both ways if the line stays open, and an expiry sends an event along it.
  schedule({ faults: [fault(settledAt, 'leader', cut(2 * ttlMs + 3_100, 'calls'))] }),
  schedule({ faults: [fault(placedAt, 1, cut(beyondMs, 'calls'))] }),
  schedule({ starts: inLine(3), faults: upTo(3).map((who) => fault(placedAt, who, cut(beyondMs))) }),
  // The leader goes while its heir cannot hear of it.
  ...[300, beyondMs].flatMap((ms) =>
    [0, hangMs].map((noticeMs) =>
      schedule({
        faults: [
          fault(placedAt, 1, cut(ms, 'both', noticeMs)),
          fault(placedAt + 100, 0, stop),
          ...neighbours(placedAt + 200),
        ],
      }),
    ),
  ),
  ...[0, hangMs].flatMap((noticeMs) => [
    schedule({ starts: [0], faults: [fault(0, 0, cut(12_000, 'both', noticeMs))] }),
    ...[0, 1].map((who) =>
      schedule({
        starts: inLine(who + 1),
        faults: [fault(placedAt, who, cut(21_000, 'both', noticeMs)), fault(placedAt + 100, who, stop)],
      }),
    ),
  ]),
];

/** The hold survives, and with it the claim. A second fault may come during the recovery. */
export const blinks: Schedule[] = [
  ...[0, 1].flatMap((who) => {
    const faults = [fault(placedAt, who, blink)];
    return [
      schedule({ starts: inLine(2 + who), faults }),
      schedule({ faults: [...faults, fault(placedAt + 1_000, who, blink)] }),
      ...upTo(2).map((nth) =>
        schedule({ faults, troubles: [trouble({ at: placedAt + 200, who, nth, kind: 'lost-answer' })] }),
      ),
      // The node ahead goes meanwhile.
      schedule({
        starts: inLine(3),
        faults: [fault(placedAt, who + 1, cut(600, 'both', 0)), fault(placedAt + 100, who, stop)],
      }),
    ];
  }),
  ...[1, 3].map((nodes) =>
    schedule({ starts: inLine(nodes), faults: upTo(nodes).map((who) => fault(placedAt, who, blink)) }),
  ),
  // It is told to stop just as it reconnects, or just before.
  ...[100, 250, 400].map((later) =>
    schedule({ faults: [fault(placedAt, 0, blink), fault(placedAt + later, 0, stop)] }),
  ),
];
