/** Hand-written traces with one wrong stamp each. Each slips past a particular kind of faulty `verify`. */
import { diagram } from './diagram.ts';
import type { Claim, Schedule } from './schedule.ts';

const relay = diagram(
  'o a . . . .', //
  '. . a h . .',
  '. . . . h o',
);
const lying = (claim: Claim): Schedule => ({ ...relay, claims: [claim] });

export const liesByHand: readonly Schedule[] = [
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
];
