/** The record of an execution: requests, calls, money and events. Only the judge can write it. */
import type { Deed } from './asked.ts';
import type { Entry, StoredResponse, Unreadable } from './store.ts';
import type { ChargeRequest, Move } from './processor.ts';
import type { RequestPlan, Schedule } from './schedule.ts';

export type CallName = 'insert' | 'get' | 'update' | 'delete' | 'create' | 'sleep';

export type Outcome =
  /** JSON of what the promise resolved to. */
  | { kind: 'answered'; value: string }
  | { kind: 'failed'; code: string }
  /** The arguments do not fit the contract. `words` completes "called … with …". */
  | { kind: 'misused'; words: string };

/** The `value` of a call that resolved to true. */
export const resolvedTrue = '{"value":true}';
/** The `value` of a call that resolved to false. */
export const resolvedFalse = '{"value":false}';
/** The `value` of a `get` that found no record. */
export const resolvedNull = '{"value":null}';

/** One call to a handler's environment. Fields that end in `In` are event indices. */
export interface Call {
  /** Index into the execution's calls. */
  id: number;
  request: number;
  name: CallName;
  /** Its position, from 0, among this request's calls of the same kind: store, processor or `sleep`. */
  nth: number;
  /** The store key that it names; null for `create` and `sleep`. */
  storeKey: string | null;
  /** The downstream call; null for all but `create`. */
  charge: ChargeRequest | null;
  /** JSON of the arguments. */
  args: string;
  /** The arguments as the judge read them. */
  deed: Deed | Unreadable;
  issuedAt: number;
  issuedIn: number;
  /** Null while the call is pending, and for ever if its handler was killed. */
  settledAt: number | null;
  settledIn: number;
  /** The event in which it took effect, or null if it had none. */
  effectIn: number | null;
  effectAt: number | null;
  outcome: Outcome | null;
  /** Whether a fault made it fail. */
  faulted: boolean;
  /** Whether the judge made it slow. If so, a handler that gave up on it did wait first. */
  slowed: boolean;
  /** Whether it created, changed or deleted the record under its key. */
  wrote: boolean;
  /** The money that it moved, if any. */
  moved: Move | null;
  /** For `create`: another call for the same Idempotency-Key that was in flight when this one was made. */
  rival: Call | null;
  /** For `create`: a final response that was already stored for the same Idempotency-Key. */
  known: FinalAnswer | null;
  /** For `create`: whether its handler had already claimed the key, by inserting or taking over a record. */
  claimed: boolean;
  /** Whether it marked a record completed. With a transient failure, this counts only if the record is new. */
  completes: boolean;
  /** Whether it completed or released the claim of its own handler. */
  settlesClaim: boolean;
  /** The record that it changed held a transient failure at that moment. */
  reopens: boolean;
}

export interface FinalAnswer {
  response: StoredResponse;
  /** The event in which it was stored. */
  event: number;
}

export type End =
  | { kind: 'answered'; response: StoredResponse }
  | { kind: 'misanswered'; words: string }
  | { kind: 'rejected'; error: string }
  | { kind: 'killed' }
  | { kind: 'unanswered' };

/** One request, and what its handler did with it. */
export interface Run {
  index: number;
  plan: RequestPlan;
  /** Requests with the same key and epoch belong to one payment. An epoch ends when all keys have been forgotten. */
  epoch: number;
  /** Identifies the payment across its requests. Null if there is no key. */
  payment: string | null;
  arrivedAt: number;
  startedIn: number;
  end: End;
  /** Milliseconds. */
  endedAt: number;
  endedIn: number;
  calls: Call[];
  /** The last event of its handler or of any of its calls, except sleeps and reads that end after its response. */
  lastIn: number;
  /** A fault made one of its store calls fail. */
  storeFailed: boolean;
  /** That failure came before the response, so the handler is not to blame for what it could not write. */
  storeFailedInTime: boolean;
  /** A fault made one of its charge calls fail as unavailable or timed out. */
  chargeFailed: boolean;
  /** The length of its last sleep (0 if it has not slept), and the number of calls since. */
  polling: { sleptMs: number; calls: number };
  /** The record under its key when it arrived, if any. */
  found: Entry | null;
  /** The first call, by any request, that deleted its claim or took it over. */
  lostBy: Call | null;
}

/** A record that was marked completed, with its answer if it had one. */
export interface Completion {
  response: StoredResponse | null;
  /** The event in which it was stored. */
  event: number;
}

/** A forbidden change to a completed record. */
export interface Overwrite {
  call: Call;
  was: Completion;
  /** In words that complete "request B …". */
  words: string;
}

export type Happening =
  | { kind: 'arrival'; at: number; run: Run }
  | { kind: 'effect'; at: number; call: Call; entries: readonly Entry[]; moves: number; failed: string | null }
  | { kind: 'settled'; at: number; call: Call }
  | { kind: 'killed'; at: number; call: Call; lost: boolean }
  | { kind: 'end'; at: number; run: Run };

export interface Unwritten {
  /** How many happenings were skipped. */
  events: number;
  /** How many `get` calls took effect in them. */
  gets: number;
}

export interface History {
  schedule: Schedule;
  runs: readonly Run[];
  calls: readonly Call[];
  ledger: readonly Move[];
  overwrites: readonly Overwrite[];
  happenings: readonly Happening[];
  /** The skipped steps of long polls, by the index of the next happening. */
  unwritten: ReadonlyMap<number, Unwritten>;
  /** What handlers printed, by event. Only recorded if the execution is observed. */
  printed: ReadonlyMap<Happening, string>;
}
