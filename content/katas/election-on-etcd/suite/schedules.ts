/** The fixed schedules for what only etcd does: compactions, broken watches and neighbours in the same store. */
import {
  fault,
  hangMs,
  inLine,
  schedule,
  settledAt,
  trouble,
} from '#content/families/election/suite/schedules/building-blocks.ts';
import { atEveryPlace } from '#content/families/election/suite/schedules/directed.ts';
import type { Fault, Schedule } from '#content/families/election/world/schedule.ts';

const stops = (at: number): Fault => fault(at, 0, { kind: 'stop' });

/** The revision that a node has just read is history by the time it watches from there. */
const compactions = atEveryPlace({ blow: { kind: 'compaction' } });

/** The leader goes after the waiting node has read its key, and before that node's watch reaches etcd. */
const gaps = [false, true].flatMap((compacted) =>
  [2, 3].map((nodes) =>
    schedule({
      starts: [...inLine(nodes - 1), settledAt],
      faults: [stops(settledAt + 300), ...(compacted ? [{ kind: 'compaction', at: settledAt + 500 } as const] : [])],
      troubles: [trouble({ at: settledAt, who: nodes - 1, call: 'watch', kind: 'slow-call', ms: 700 })],
    }),
  ),
);

/** Only the watch breaks, so the waiting node's lease lives on, and nothing else makes it look again. */
const brokenWatches = [0, hangMs].flatMap((ms) => [
  ...(['lost-call', 'lost-answer'] as const).map((kind) =>
    schedule({ troubles: [trouble({ who: 1, call: 'watch', kind, ms })] }),
  ),
  // Its history is gone, too, when it tries to go on from where it was.
  schedule({
    faults: [stops(settledAt), { kind: 'compaction', at: settledAt + 25 }],
    troubles: [trouble({ at: settledAt, who: 1, call: 'notice', kind: 'lost-answer', ms })],
  }),
]);

/** A neighbour's key goes while the nodes wait. A late node then finds a key that is older than the history. */
const neighbours = (['traffic', 'compaction'] as const).map((kind) =>
  schedule({
    starts: [0, 200, 2_000],
    faults: [1_000, 1_500, 2_500, 4_000].map((at) => ({ kind, at })),
    lastsMs: 24_000,
  }),
);

export const directed: Schedule[] = [...compactions, ...gaps, ...brokenWatches, ...neighbours];
