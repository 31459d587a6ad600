/** The fixed schedules for what only ZooKeeper does. The seed chooses where its counters start. */
import {
  beyondMs,
  cut,
  fault,
  hangMs,
  inLine,
  schedule,
  settledAt,
  trouble,
} from '#content/families/election/suite/schedules/building-blocks.ts';
import type { Blow, Schedule } from '#content/families/election/world/schedule.ts';

const stop: Blow = { kind: 'stop' };
/** The client learns of it at once, and is back long before its session can end. */
const blink = cut(150, 'both', 0);

/** The election's znode is missing. The nodes race to create it, and one of them does not hear how that went. */
const missingParent: Schedule[] = [
  schedule({ starts: [0, 0, 0], fresh: true, latencyMs: [10, 10] }),
  ...(['lost-answer', 'lost-call'] as const).flatMap((kind) =>
    [0, 1, 2].flatMap((nth) =>
      [[0], [0, 0]].map((starts) =>
        schedule({ starts, fresh: true, troubles: [trouble({ call: 'create', nth, kind })] }),
      ),
    ),
  ),
];

/** The session survives, and with it the znode and the watches. The second blink may come during the recovery. */
const shortDisconnections: Schedule[] = [
  ...[0, 1].flatMap((who) => [
    schedule({ starts: inLine(3), faults: [fault(settledAt, who, blink)] }),
    schedule({ faults: [fault(settledAt, who, blink), fault(settledAt + 1_000, who, blink)] }),
    ...[{ call: 'connect' }, { nth: 0 }, { nth: 1 }].map((aim) =>
      schedule({
        faults: [fault(settledAt, who, blink)],
        troubles: [trouble({ at: settledAt + 200, who, kind: 'lost-answer', ...aim })],
      }),
    ),
  ]),
  schedule({ starts: [0], faults: [fault(settledAt, 0, blink)] }),
  // CONNECTED comes late, and is the last that it hears.
  ...['connect', 'setWatches'].flatMap((call) =>
    [400, 900].map((ms) =>
      schedule({
        faults: [fault(settledAt, 0, blink)],
        troubles: [trouble({ at: settledAt + 150, call, kind: 'slow-answer', ms, blow: cut(2 * beyondMs) })],
      }),
    ),
  ),
  schedule({ starts: inLine(3), faults: [0, 1, 2].map((who) => fault(settledAt, who, blink)) }),
  // It is told to stop just as it reconnects, or just before.
  ...[100, 250, 400].map((later) =>
    schedule({ faults: [fault(settledAt, 0, blink), fault(settledAt + later, 0, stop)] }),
  ),
];

/** The answer to a create is lost, and then so is a call of the search for that znode. */
const lostTwice: Schedule[] = [0, 1].flatMap((who) =>
  [0, 1].flatMap((nth) =>
    [3, 4].map((later) =>
      schedule({
        troubles: [
          trouble({ who, call: 'create', nth, kind: 'lost-answer' }),
          trouble({ who, nth: later, kind: 'lost-answer' }),
        ],
      }),
    ),
  ),
);

/** The watched znode goes while its watcher is disconnected, or between the list and the watch. */
const missedDepartures: Schedule[] = [
  ...[0, 1].flatMap((goes) => {
    const faults = [fault(settledAt, goes + 1, cut(600, 'both', 0)), fault(settledAt + 100, goes, stop)];
    const lost = trouble({ at: settledAt, who: goes + 1, call: 'setWatches', kind: 'lost-answer' });
    return [[], [lost]].map((troubles) => schedule({ starts: inLine(3), faults, troubles }));
  }),
  ...[0, 1, 2].map((nth) =>
    schedule({
      starts: [0, 1_000],
      faults: [fault(1_400, 0, stop)],
      troubles: [trouble({ who: 1, call: 'getChildren', nth, kind: 'slow-answer', ms: 800 })],
    }),
  ),
];

const expiries: Schedule[] = [
  // Twice, because the second session needs all that the first had.
  ...[[0], inLine(2)].map((starts) =>
    schedule({ starts, faults: [0, 1].map((nth) => fault(settledAt + nth * 7_000, 0, cut(beyondMs, 'both', 0))) }),
  ),
  schedule({ starts: inLine(3), faults: [0, 1, 2].map((who) => fault(settledAt, who, cut(beyondMs))) }),
  // The answer to a create is lost, and the session ends before the client is back.
  ...[0, 1].map((nth) =>
    schedule({ troubles: [trouble({ call: 'create', nth, kind: 'lost-answer', ms: hangMs, blow: cut(beyondMs) })] }),
  ),
  // DISCONNECTED comes late, or only once the session is nearly over, and the client never gets back in time.
  ...[0, 900, 1_900, 2_700].map((ms) =>
    schedule({
      faults: [fault(settledAt, 0, cut(2 * beyondMs)), fault(settledAt + 1, 0, { kind: 'pause', ms: ms + 100 })],
    }),
  ),
];

/** The counter starts at 0, and gains a digit at 10 and at 100,000,000. */
const counters: Schedule[] = [
  schedule({ seed: 4 }),
  schedule({ seed: 1, starts: inLine(5) }),
  schedule({ seed: 2, starts: inLine(5), faults: [fault(settledAt, 0, { kind: 'crash', ms: 100 })] }),
  schedule({ seed: 3, starts: inLine(3) }),
];

/** The last in line goes, which should wake nobody. The shared schedules take the first and the middle one of five. */
const herds: Schedule[] = [schedule({ starts: inLine(5), faults: [fault(settledAt, 4, stop)] })];

export const directed: Schedule[] = [
  ...[...missingParent, ...shortDisconnections, ...lostTwice],
  ...[...missedDepartures, ...expiries, ...counters, ...herds],
];
