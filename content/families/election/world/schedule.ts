/** The decisions that determine one election. All times are whole virtual milliseconds. */
import type { Direction } from '#grader/sim/service/history.ts';
import type { Fate } from '#grader/sim/service/network.ts';

/** A node's index, or the node that leads at the time. */
export type Who = number | 'leader';

/** What a fault does to a node. */
export type FaultEffect =
  /** It restarts after `ms`, if that is given. */
  | { kind: 'crash'; ms?: number }
  | { kind: 'pause'; ms: number }
  /** The node learns of each lost line after `noticeMs`: at once if it is refused, late if its calls hang. */
  | { kind: 'cut'; ms: number; direction: Direction; noticeMs: number }
  | { kind: 'stop' };

/** What others do to the service. A `rush` is many writes at once, which only raise its counters. */
export type Intrusion = { kind: 'traffic' | 'compaction' } | { kind: 'rush'; writes: number };

export type Fault = { at: number } & ((FaultEffect & { who: Who }) | Intrusion);

/** When a slow answer arrives, counted from the end of a proof. Until that end, the node gets no other proof. */
export interface Edge {
  /** The proof that the node holds when it calls, or the one that this answer gives. Without the first, the second. */
  of: 'held' | 'given';
  offsetMs: number;
  /** The node is paused until just before the answer, so that a ticker of any length has just ticked. */
  afterPause: boolean;
}

/**
 * A trouble strikes later messages too. Each strike sets the schedule's clock back to the trouble's `at`, so all that
 * follows counts from the last strike. Of several that fit a message, the first with strikes left takes it.
 */
interface Recurrence {
  /** In all. */
  times: number;
  /** The least time from its strike to the next one of any recurring trouble. */
  everyMs: number;
}

/** Strikes one message: the `nth` (from 0) of that name which concerns `who`, from `at` on. */
export interface Trouble {
  at: number;
  who: Who;
  /** A call's name, `notice`, `all`, or `any` for all but notices and routine calls. */
  call: string;
  nth: number;
  /** It lapses if that message has not come this long after `at`. */
  withinMs?: number;
  kind: Fate['kind'];
  ms: number;
  /** In place of `ms`. */
  edge?: Edge;
  /** Follows once the service has carried the call out, while the answer is on its way. */
  fault?: FaultEffect | { kind: 'compaction' };
  /** The fault follows this long after the sending instead. */
  faultAfterMs?: number;
  /** The node that the fault strikes, if it is not the one whose message this is. */
  victim?: Who;
  /**
   * This node has a whole term of office meanwhile. Its start counts from the strike, any leader but `who` is stopped
   * to make way, and it is stopped as soon as it leads.
   */
  rival?: number;
  recurs?: Recurrence;
}

export interface Schedule {
  seed: number;
  /** When each node starts. */
  starts: readonly number[];
  /** The lease's time to live, or the session's timeout. Whole seconds, from 2. */
  ttlMs: number;
  latencyMs: readonly [number, number];
  /** Whether the service has never seen this election: ZooKeeper then lacks its node. */
  fresh: boolean;
  /** Whether the election has its other name. */
  renamed?: boolean;
  /** Whether the service ends each hold as late as its contract allows. */
  lingers?: boolean;
  /** Of a node's calls in flight, the later ones take effect first, or only their answers come first. */
  overtaking?: 'calls' | 'answers';
  /** Whether the schedule's clock waits for the first leader, so that a slow start dodges no fault. */
  patient?: boolean;
  faults: readonly Fault[];
  troubles: readonly Trouble[];
  /** No trouble strikes after this, and the election lasts at least until then. */
  lastsMs: number;
  /** Whether each leader is then stopped in turn, which shows that every node can still win. */
  drains: boolean;
}

/** The election's name, and the one that it has if it is `renamed`. */
export const electionNames = { usual: 'jobs', other: 'mail' } as const;

/** "A" for the first node. Its `id` is `node-a`. */
export const letterOf = (node: number): string => String.fromCharCode(65 + node);
export const idOf = (node: number): string => `node-${letterOf(node).toLowerCase()}`;
