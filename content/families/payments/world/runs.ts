/** A request and its handler's calls, as the judge's books record them. */
import type { Unreadable } from './arguments.ts';
import type { ChargeRequest, Move } from './processor.ts';
import type { StoredResponse } from './responses.ts';
import type { RequestPlan } from './schedule.ts';
import type { Entry, Outcome, StoreCall, Verb } from './store-service.ts';

/** One call to a handler's environment. Fields that end in `In` are event indices. */
export interface Call {
  /** Index into the execution's calls. */
  id: number;
  request: number;
  name: string;
  verb: Verb | 'charge' | 'sleep';
  /** Its position, from 0, among this request's calls of the same kind: store, processor or `sleep`. */
  nth: number;
  /** The store key that it names; null for `create` and `sleep`. */
  storeKey: string | null;
  /** The downstream call; null for all but `create`. */
  charge: ChargeRequest | null;
  /** JSON of the arguments. */
  args: string;
  /** The arguments as the judge read them. A sleep's are its milliseconds. */
  parsed: StoreCall | ChargeRequest | number | Unreadable;
  /** The first attempt, if this is the client library's own second one. The handler never hears of the first. */
  repeats: Call | null;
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
  /** Whether that fault came only after the store or the processor had carried it out. */
  answerLost: boolean;
  /** Whether the judge made it slow. */
  slowed: boolean;
  /** Whether its answer is held up after it has taken effect. */
  isAnsweredLate: boolean;
  /** Whether it created, changed or deleted the record under its key. */
  wrote: boolean;
  /** Whether its condition did not hold. */
  refused: boolean;
  /** The entry under its key, just before and after it took effect. */
  before: Entry | null;
  after: Entry | null;
  /** The entry that it went by: `before`, unless it was a stale read. */
  seen: Entry | null;
  /** Whether it left an entry, and has settled. */
  claims: boolean;
  /** What the entry that it left is, as far as the judge can tell. */
  leaves: 'claim' | 'answer' | null;
  /** The time to live with which it decided when its entry expires, or null if it did not decide that. */
  livesMs: number | null;
  /** The money that it moved, if any. */
  moved: Move | null;
  /** For `create`: another call for the same Idempotency-Key that was in flight when this one was made. */
  rival: Call | null;
  /** For `create`: a final response that was already stored for the same Idempotency-Key. */
  known: FinalAnswer | null;
  /** For `create`: whether its handler had written an entry, and had not deleted it again. */
  claimed: boolean;
  /** Whether it completed or released the claim of its own handler. */
  settlesClaim: boolean;
}

export interface FinalAnswer {
  /** Its status, or the id of its charge. */
  named: number | string;
  /** The event in which it was stored. */
  event: number;
}

export type End =
  | { kind: 'answered'; response: StoredResponse }
  | { kind: 'misanswered'; words: string }
  /** `isLocated`: the error names a line of the program's. In JavaScript, a call's error has none. */
  | { kind: 'rejected'; error: string; isLocated?: boolean }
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
  /** What `now()` returned as the execution began. The books count their times from then. */
  startMs: number;
  arrivedAt: number;
  startedIn: number;
  end: End;
  /** Milliseconds. */
  endedAt: number;
  endedIn: number;
  /** In order: all its calls, those to the processor, and those to the store. */
  calls: Call[];
  creates: Call[];
  storeCalls: Call[];
  /** JSON of the first few short values that its handler passed to `hash`. */
  hashed: string[];
  /** The other requests for the same payment that arrived before this one ended. Known once the books are closed. */
  mates: Run[];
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
  /** An entry for its key that had not expired when it arrived, if any. */
  found: Entry | null;
  /** The first call, by any request, that deleted its claim or took it over. */
  lostBy: Call | null;
}
