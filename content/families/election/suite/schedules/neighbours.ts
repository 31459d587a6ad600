/** Others use the service too, so its counters say nothing about a claim's age, and age says nothing about its life. */
import type { Fault, Schedule } from '../../world/schedule.ts';
import { blink, fault, inLine, placedAt, schedule, settledAt, stop } from './building-blocks.ts';

const rush = (at: number, writes: number): Fault => ({ kind: 'rush', at, writes });

/** The last takes a counter past 32 bits. */
const rushes = [60, 6_000, 6_000_000_000];

export const neighbours: Schedule[] = [
  // A newcomer finds old claims, and looks again when the node ahead of it goes.
  ...rushes.map((writes) =>
    schedule({
      starts: [0, 200, placedAt],
      faults: [rush(800, writes), rush(1_800, writes), fault(settledAt, 1, stop)],
    }),
  ),
  // The claims grow old while a node waits, and a fault makes it, or the leader, look again.
  ...[blink, { kind: 'crash', ms: 100 } as const].flatMap((effect) =>
    [0, 1].map((who) => schedule({ faults: [rush(800, 3_000_000_000), fault(placedAt, who, effect)] })),
  ),
  // A neighbour's claim goes while the nodes wait. A late node then finds one that is older than the history.
  ...(['traffic', 'compaction'] as const).map((kind) =>
    schedule({
      starts: [0, 200, 2_000],
      faults: [1_000, 1_500, 2_500, 4_000].map((at) => ({ kind, at })),
      lastsMs: 5_000,
    }),
  ),
  // A leader stays for over a minute.
  schedule({
    starts: [0, 2_000],
    ttlMs: 5_000,
    faults: [{ kind: 'compaction', at: 1_000 }, { kind: 'traffic', at: 3_000 }, rush(4_000, 6_000)],
    lastsMs: 65_000,
  }),
  // The seed chooses where the counters start: at 0, or just before they gain a digit.
  schedule({ seed: 4 }),
  schedule({ seed: 1, starts: inLine(5) }),
  schedule({ seed: 2, starts: inLine(5), faults: [fault(placedAt, 0, { kind: 'crash', ms: 100 })] }),
  schedule({ seed: 3, starts: inLine(3) }),
];
