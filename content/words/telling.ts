/** What is said of an execution, at the lengths that the list, the picture and a screen reader need. Each kata has words of its own. */
import type { TraceMessage } from '../../contract/trace.ts';
import type { Breach } from './breach.ts';

export interface EventWords {
  /** What happened, as the list says it: "Receives RequestVote from node 0". */
  deed: string;
  /** What came of it: "adopts term 1, votes for node 0". Empty where nothing did. */
  outcome: string;
  /** Beside the event in the picture, the strongest line first: "2 of 3 votes", "leader of term 1". Empty for what needs no words. */
  label: readonly string[];
  /** The same on a phone, in one line: "leader". */
  brief: string;
}

/** On a message's line in the picture: "RequestVote, term 1", and on a phone "asks". */
export interface MessageWords {
  label: string;
  brief: string;
}

/** The words for one trace. Made once, asked for any of its events in any order. */
export interface Telling {
  /** By index into the trace's events. */
  event(index: number): EventWords;
  /** Null where the line needs no words. */
  message(message: TraceMessage): MessageWords | null;
}

/** What each kata writes for itself. */
export interface KataTelling extends Telling {
  /** For the event that breaks the rule; null where its usual words say it. */
  breach(rule: string, index: number): Breach | null;
  /** Clauses that follow an event's outcome, by its index: what the picture draws and no event says. */
  remarks?: ReadonlyMap<number, readonly string[]>;
}
