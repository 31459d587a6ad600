/**
 * The words for an execution's events, messages and broken rules, at the lengths that the list, the diagram and a
 * screen reader need.
 */
import type { TraceMessage } from '#contract/verdict/trace.ts';

export interface EventWords {
  /** What happened, as the list says it: "Receives RequestVote from node 0". */
  action: string;
  /** The result: "adopts term 1, votes for node 0". Empty if the judge saw none, which never proves "no change". */
  outcome: string;
  /**
   * The diagram's label, most important line first: "2 of 3 votes", "leader of term 1". Empty if the event needs none.
   */
  label: readonly string[];
  /** The same on a phone, in one line: "leader". */
  brief: string;
}

/** A message's label in the diagram: "RequestVote, term 1", or "asks" on a phone. */
export interface MessageWords {
  label: string;
  brief: string;
  /** What tells it from others of its type. It follows the label, on a second line if need be. */
  fields?: string;
}

/** The words for one trace. Built once, then asked about its events in any order. */
export interface Telling {
  /** By index into the trace's events. */
  event(index: number): EventWords;
  /** Null if the message needs no label. */
  message(message: TraceMessage): MessageWords | null;
}

/** What a kata's `tell` supplies. */
export interface KataTelling extends Telling {
  /** The label for the event that breaks the rule; null if its usual words are enough. */
  breach(rule: string, index: number): Breach | null;
  /** Clauses to append to an event's outcome, by its index: facts that the diagram draws but no event reports. */
  remarks?: ReadonlyMap<number, readonly string[]>;
}

/** The diagram's label for the event that breaks a rule. It must make sense to a reader who sees nothing else. */
export interface Breach {
  /**
   * One or two lines of at most 24 characters, which the list reads as one sentence: "nothing in flight, yet", "answers
   * 409".
   */
  label: readonly string[];
  /** The label on a phone, in at most 14 characters. */
  brief: string;
}

export const breach = (brief: string, ...label: string[]): Breach => ({ brief, label });

/** Labels by rule id. One returns null if the trace lacks the facts, and the event then keeps its usual words. */
export type Breaches<Moment> = Readonly<Record<string, (moment: Moment) => Breach | null>>;
