/** What the payments' words need to know about a store. They speak none of its verbs themselves. */
import type { LegendWords } from '#content/words/diagram-words.ts';
import type { MessageWords } from '#content/words/telling.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { StoredRecord, Write } from './records.ts';

export interface StoreWords {
  /** Its lane's name in a trace. */
  lane: string;
  call(trace: Trace, message: TraceMessage): CallWords;
  /** An answer that is no error, without its call's name. */
  result(trace: Trace, answer: TraceMessage): MessageWords;
  /** Whether such an answer means that a write's condition did not hold. */
  refuses(trace: Trace, answer: TraceMessage): boolean;
  /** Labels for its error codes. */
  failures: Readonly<Record<string, MessageWords>>;
  /** What the result of the event's call does not reveal: "stale". */
  remarks?(event: TraceEvent): string[];
  /** In event order. */
  writes(trace: Trace): readonly Write[];
  /** The message ids of charges made by a request that held no claim at the time. */
  unclaimed(trace: Trace): ReadonlySet<number>;
  /** The rows of a key's table, which shows these records, the newest first. */
  rows(trace: Trace, records: readonly StoredRecord[]): RecordRow[];
  legend: LegendWords;
}

export interface CallWords extends MessageWords {
  /** The function alone: "insert", "SET". */
  name: string;
  /** As a table lists it: "insert claim", "SET NX". */
  listed: string;
  /** What follows that if there is room: "PX 24 h". */
  detail?: string;
}

export interface RecordRow {
  name: string;
  read: (record: StoredRecord, seenAt: number) => string;
  /** Shortens what `read` returns. A change still shows if it is in the part left out. */
  shorten?: (text: string) => string;
}

/** A trace, with the words of its store. */
export interface OnStore {
  trace: Trace;
  store: StoreWords;
}
