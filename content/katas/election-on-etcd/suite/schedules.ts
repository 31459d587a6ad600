/** The fixed schedules for what only etcd does: a watch is a call of its own, which can be slow or break alone. */
import {
  beyondMs,
  type Calls,
  fault,
  hangMs,
  inLine,
  pause,
  schedule,
  settledAt,
  stop,
  trouble,
} from '#content/families/election/suite/schedules/building-blocks.ts';
import { backingOff, backingOffMs } from '#content/families/election/suite/schedules/leftovers.ts';
import type { ServiceSchedules } from '#content/families/election/suite/schedules/list.ts';
import {
  atItsPace,
  inARow,
  lessOften,
  noticedMs,
  withLongTtl,
} from '#content/families/election/suite/schedules/ordeals.ts';
import { asWaiter } from '#content/families/election/suite/schedules/repeated.ts';
import type { Fault } from '#content/families/election/world/schedule.ts';

const stops = (at: number): Fault => fault(at, 0, stop);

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

/** The waiting node is told to stop just after etcd has refused its watch. */
const stopAfterCompaction = backingOff(1, {
  faults: [
    { kind: 'traffic', at: 600 },
    { kind: 'compaction', at: 601 },
  ],
  troubles: [
    trouble({
      who: 1,
      call: 'watch',
      kind: 'slow-call',
      ms: 500,
      fault: stop,
      faultAfterMs: 500 + backingOffMs,
    }),
  ],
});

const calls: Calls = {
  opening: 'leaseGrant',
  renewal: 'leaseKeepAlive',
  claims: ['txn', 'put'],
  looks: ['get', 'txn'],
};

/** One watch after another breaks, and then one after another finds its history gone. */
const failedWatches = atItsPace(
  inARow(lessOften, 'watch', { who: 1, kind: 'lost-call', ms: noticedMs }),
  inARow(lessOften, 'watch', {
    who: 1,
    kind: 'slow-call',
    ms: noticedMs,
    fault: { kind: 'compaction' },
    faultAfterMs: 100,
  }),
);

/** A rival's whole term comes in one response, to a node that was paused and so could not win first. */
const termInOneResponse = schedule({
  starts: [0, 0],
  drains: false,
  troubles: [
    trouble({
      call: 'watch',
      kind: 'slow-call',
      ms: beyondMs - 100,
      fault: pause(beyondMs),
      faultAfterMs: 1,
      rival: 1,
    }),
  ],
});

export const schedules: ServiceSchedules = {
  calls,
  omitted: { 'after-timeout': 'The same answers come later still in `stale-answers`, which outlasts more timeouts.' },
  own: [
    ...gaps,
    ...brokenWatches,
    stopAfterCompaction,
    termInOneResponse,
    asWaiter(calls, withLongTtl(failedWatches), stop),
  ],
};
