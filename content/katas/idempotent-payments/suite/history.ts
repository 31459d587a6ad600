/** What an execution showed: requests, calls, money and the events, as the judge recorded them and nobody else can. */
import type { Deed } from './asked.ts';
import type { Entry, StoredResponse, Unreadable } from './store.ts';
import type { ChargeRequest, Move } from './processor.ts';
import type { RequestPlan, Schedule } from './schedule.ts';

export type CallName = 'insert' | 'get' | 'update' | 'delete' | 'create' | 'sleep';

export type Outcome =
  /** JSON of what the promise resolved to. */
  | { kind: 'answered'; value: string }
  | { kind: 'failed'; code: string }
  /** The arguments are not what the contract says; in words that complete "called … with …". */
  | { kind: 'misused'; words: string };

/** One call of a handler's environment. Events are indices. */
export interface Call {
  /** Index into the execution's calls. */
  id: number;
  request: number;
  name: CallName;
  /** Its number among this request's calls of the store, of the processor, or of `sleep`; from 0. */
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
  /** Null while pending, and for ever where its handler was killed. */
  settledAt: number | null;
  settledIn: number;
  /** The event in which it took effect; null where it had none. */
  effectIn: number | null;
  effectAt: number | null;
  outcome: Outcome | null;
  /** Whether a fault made it fail. */
  faulted: boolean;
  /** Whether it made, changed or deleted the record under its key. */
  wrote: boolean;
  /** The money that it moved; null where none. */
  moved: Move | null;
  /** Of `create`, another call still in flight for the same Idempotency-Key when it was made. */
  rival: Call | null;
  /** Of `create`, a final answer already stored for the same Idempotency-Key when it was made. */
  known: FinalAnswer | null;
  /** Of `create`, whether its handler held the claim by then: had inserted or taken over a record. */
  claimed: boolean;
  /** Whether it marked a record completed; one with a failure that passes only where there was none before. */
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

/** One request, and what its handler made of it. */
export interface Run {
  index: number;
  plan: RequestPlan;
  /** Requests with equal key and epoch are about one payment: an epoch ends when all is forgotten. */
  epoch: number;
  /** What two requests about the same payment have in common; null if there is no key. */
  payment: string | null;
  arrivedAt: number;
  startedIn: number;
  end: End;
  /** Milliseconds. */
  endedAt: number;
  endedIn: number;
  calls: Call[];
  /** The last event of its handler, or of what that had asked for. */
  lastIn: number;
  /** A store call of it was made to fail. */
  storeFailed: boolean;
  /** One was before it was answered: what it could not write then is not its fault. */
  storeFailedInTime: boolean;
  /** A charge call of it was made to fail: unavailable, or timed out. */
  chargeFailed: boolean;
  /** How it is polling: milliseconds of its last sleep (0 where it has not slept) and calls since. */
  polling: { sleptMs: number; calls: number };
  /** The record under its key when it arrived; null where there was none. */
  found: Entry | null;
  /** The call, of whatever request, that first deleted its claim or took it over. */
  lostBy: Call | null;
}

/** A record that was marked completed, with its answer if it had one. */
export interface Completion {
  response: StoredResponse | null;
  /** The event in which it was stored. */
  event: number;
}

/** The store's record became something that it may not become. */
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
  /** What would have been happenings. */
  events: number;
  /** Calls of `get` that took effect in them. */
  gets: number;
}

export interface History {
  schedule: Schedule;
  runs: readonly Run[];
  calls: readonly Call[];
  ledger: readonly Move[];
  overwrites: readonly Overwrite[];
  happenings: readonly Happening[];
  /** Steps of long polls that were not written down, by the index of the happening after them. */
  unwritten: ReadonlyMap<number, Unwritten>;
  /** What handlers printed, by the event in which they did; of an execution under observation. */
  printed: ReadonlyMap<Happening, string>;
}
