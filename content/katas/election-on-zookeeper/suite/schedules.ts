/** The fixed schedules for what only ZooKeeper does: it has a tree, and its client reconnects by itself. */
import {
  beyondMs,
  blink,
  cut,
  fault,
  inLine,
  placedAt,
  schedule,
  stop,
  trouble,
  ttlMs,
} from '#content/families/election/suite/schedules/building-blocks.ts';
import { onTheEdge } from '#content/families/election/suite/schedules/edges.ts';
import type { ServiceSchedules } from '#content/families/election/suite/schedules/list.ts';
import type { Schedule } from '#content/families/election/world/schedule.ts';

/** The election's znode is missing. The nodes race to create it, and one of them does not hear how that went. */
const missingParent: Schedule[] = (['lost-answer', 'lost-call'] as const).flatMap((kind) =>
  [0, 1, 2].flatMap((nth) =>
    [[0], [0, 0]].map((starts) =>
      schedule({ starts, fresh: true, troubles: [trouble({ call: 'create', nth, kind })] }),
    ),
  ),
);

const reconnections: Schedule[] = [
  ...[0, 1].map((who) =>
    schedule({
      faults: [fault(placedAt, who, blink)],
      troubles: [trouble({ at: placedAt + 200, who, call: 'connect', kind: 'lost-answer' })],
    }),
  ),
  // CONNECTED comes late, and is the last that it hears.
  ...['connect', 'setWatches'].flatMap((call) =>
    [400, 900].map((ms) =>
      schedule({
        faults: [fault(placedAt, 0, blink)],
        troubles: [trouble({ at: placedAt + 150, call, kind: 'slow-answer', ms, fault: cut(2 * beyondMs) })],
      }),
    ),
  ),
  // The client's proof ends a third of T before the session's. It is back, in the same session, around that second end.
  ...['ping', 'exists', 'getData', 'getChildren'].flatMap((call) =>
    [-450, -120, -15, 2, 600].map((ms) => onTheEdge({ aim: { at: 500, call }, ttlMs }, { offsetMs: ttlMs / 3 + ms })),
  ),
];

/** The watched znode goes while its watcher is disconnected, or between the list and the watch. */
const missedDepartures: Schedule[] = [
  ...[0, 1].map((goes) =>
    schedule({
      starts: inLine(3),
      faults: [fault(placedAt, goes + 1, cut(600, 'both', 0)), fault(placedAt + 100, goes, stop)],
      troubles: [trouble({ at: placedAt, who: goes + 1, call: 'setWatches', kind: 'lost-answer' })],
    }),
  ),
  ...[0, 1, 2].map((nth) =>
    schedule({
      starts: [0, 1_000],
      faults: [fault(1_400, 0, stop)],
      troubles: [trouble({ who: 1, call: 'getChildren', nth, kind: 'slow-answer', ms: 800 })],
    }),
  ),
];

export const schedules: ServiceSchedules = {
  calls: {
    opening: 'connect',
    renewal: 'ping',
    claims: ['create'],
    looks: ['exists', 'getData', 'getChildren', 'create'],
  },
  omitted: {
    'stale-answers': 'The client gives its line up after 2/3 T, so these answers are lost, as in `lost-calls`.',
    'last-moments': 'An answer that arrives at all leaves the session a third of T, and DISCONNECTED needs no tick.',
    overtaking: 'The contract promises that calls and answers keep their order.',
    'after-expiry': 'The client fails all calls of a session before that session can expire.',
    'rivals-in-hangs': 'The client gives its line up after 2/3 T, so no call hangs for longer.',
    compactions: 'ZooKeeper has no history that a client could read.',
  },
  own: [...missingParent, ...reconnections, ...missedDepartures],
};
