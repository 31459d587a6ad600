/** Traces with chosen false stamps. Each slips past a particular kind of faulty `verify`. */
import { type Claim, type Schedule, timesOf, written } from '../../world/schedule.ts';
import { zeroStamp } from '../../world/stamp.ts';
import { diagram } from './diagram.ts';
import { largestTraces, longRelay, processesMax } from './directed-traces.ts';
import { ordinaryAfterMany } from './directed.ts';

const relay = diagram(
  'o a . . . .', //
  '. . a h . .',
  '. . . . h o',
);
const lying = (claim: Claim): Schedule => ({ ...relay, claims: [claim] });

const singleLies = [
  // The receive of message 0 is stamped as if nothing had arrived: only the message edge shows it.
  lying({ at: 2, lamport: 1, vector: [0, 1, 0] }),
  // The last event forgets all other processes, so it contradicts its distant causes as well as its neighbour.
  lying({ at: 5, lamport: 1, vector: [0, 0, 2] }),
  // Only the Lamport time is wrong: it equals its cause's.
  lying({ at: 4, lamport: 4 }),
  // Only the vector is wrong, and only in its last entry.
  lying({ at: 5, vector: [2, 2, 0] }),
  // Two events with equal vectors.
  lying({ at: 1, vector: [1, 0, 0] }),
  // The first event claims to be later than all the others.
  lying({ at: 0, lamport: 9, vector: [9, 9, 9] }),
  // A counter that is too large but contradicts nothing: nothing to report.
  lying({ at: 5, lamport: 40 }),
  // A stamp of zeros contradicts nothing on the first event, and every cause on the last.
  lying({ at: 0, lamport: 0, vector: [0, 0, 0] }),
  lying({ at: 5, vector: [0, 0, 0] }),
  lying({ at: 5, lamport: 0 }),
  // These are in order as numbers, but not as text or as bytes.
  lying({ at: 5, lamport: 1024, vector: [1024, 1024, 1024] }),
  // The false entry is beyond those of the processes that have acted so far.
  lying({ at: 0, vector: [1, 0, 7] }),
];

const zeros = (processes: number): number[] => [...zeroStamp(processes).vector];

/** One message between two of six processes, with each entry of its send too large in turn. Four never act. */
const falseEntries = zeros(processesMax).map((_, entry): Schedule => {
  const vector = zeros(processesMax).with(2, 1).with(entry, 3);
  const send = { kind: 'send', at: 0, process: 2, to: 3, message: 0, arrivesAt: 1 } as const;
  return { ...written(processesMax, [send]), claims: [{ at: 0, vector }] };
});

/** If no stamp is less than a later one, the right answer is all of happened-before, so any lost pair shows. */
const allFalse = (schedule: Schedule, stamp: (at: number) => Omit<Claim, 'at'>): Schedule => ({
  ...schedule,
  claims: timesOf(schedule).map((at) => ({ at, ...stamp(at) })),
});

/** Both clocks run backwards. */
export const backwards = (trace: Schedule): Schedule =>
  allFalse(trace, (at) => ({ lamport: 99 - at, vector: zeros(trace.processes).fill(99 - at) }));

export const directedLies: readonly Schedule[] = [
  ...singleLies,
  ...falseEntries,
  allFalse(ordinaryAfterMany, () => ({ lamport: 0 })),
  allFalse(ordinaryAfterMany, () => ({ vector: zeros(ordinaryAfterMany.processes) })),
  ...largestTraces.map(backwards),
  // Only one end of a long chain is wrong, and every other event contradicts it.
  { ...longRelay, claims: [{ at: 0, lamport: 99 }] },
  { ...longRelay, claims: [{ at: timesOf(longRelay).at(-1)!, vector: zeros(processesMax).with(0, 1) }] },
  // Other schedules use this trace for a module's earlier calls, and rely on this one to judge those answers.
  backwards(ordinaryAfterMany),
];
