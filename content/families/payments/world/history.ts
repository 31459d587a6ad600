/** The history of an execution: requests, calls, money and events. Only the judge can write it. */
import type { Glimpse } from '#grader/sim/inspector.ts';
import type { Call, Run } from './runs.ts';
import type { Schedule } from './schedule.ts';
import type { Entry } from './store-service.ts';
import type { Store } from './store.ts';
import type { Decisions } from './turns.ts';

export interface Failover {
  kind: 'failover';
  at: number;
  /** The writes that it undid, oldest first. */
  undone: readonly Call[];
  /** Afterwards. */
  entries: readonly Entry[];
}

export type Happening =
  | { kind: 'arrival'; at: number; run: Run }
  | { kind: 'effect'; at: number; call: Call; entries: readonly Entry[]; moves: number; failed: string | null }
  | Failover
  /** The client library hears nothing of `call`, and sends it again. */
  | { kind: 'unheard'; at: number; call: Call }
  | { kind: 'settled'; at: number; call: Call }
  | { kind: 'killed'; at: number; call: Call; lost: boolean }
  | { kind: 'end'; at: number; run: Run };

export interface Unwritten {
  /** How many happenings were skipped. */
  events: number;
  /** How many reads took effect in them, and the name of the last. */
  reads: number;
  name: string;
}

export interface History {
  store: Store;
  schedule: Schedule;
  runs: readonly Run[];
  calls: readonly Call[];
  /** The calls that moved money, in the order in which they were made. */
  ledger: readonly Call[];
  /** The failover, if it undid any write. */
  loss: (Failover & { event: number }) | null;
  happenings: readonly Happening[];
  /** The skipped steps of long polls, by the index of the next happening. */
  unwritten: ReadonlyMap<number, Unwritten>;
  /** What handlers printed, by event. Only recorded if the execution is observed. */
  printed: ReadonlyMap<Happening, string>;
  /** Empty unless the execution is inspected. */
  glimpses: ReadonlyMap<Happening, Glimpse>;
  /** Only recorded if the schedule has turns. */
  decisions: Decisions;
  /** Set if the schedule was played at another pace before. */
  isSecondTry?: true;
}
