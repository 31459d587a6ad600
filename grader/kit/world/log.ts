import type { Meter } from './meter.ts';
import { Crash } from './subject.ts';

/** A session's log of its executions: a running hash, the number of events, and coverage counts. */
export interface Log {
  /** Hashes and counts one event. Pass only integers that the judge has checked. May throw an `Overrun`. */
  event(...words: readonly number[]): void;
  /** Hashes an answer without counting an event. */
  answer(...words: readonly number[]): void;
  /** Adds to a coverage count. Learners see its name: `Messages delivered`. */
  reached(what: string, times?: number): void;
}

export interface SessionLog extends Log {
  readonly events: number;
  /** 16 hex digits. */
  hash(): string;
  coverage(): Record<string, number>;
}

/** Ends an execution that has too many events. */
export class Overrun extends Crash {
  constructor() {
    super('Too many events');
    // No verdict shows it, so no scenario need build its trace.
    this.trace = { nodes: 1, events: [] };
  }
}

/** Records nothing, for executions that do not count towards a verdict. */
export const silent: Log = { event() {}, answer() {}, reached() {} };

/** A log that only counts events. */
export function tallyLog(meter: Meter): Log & { readonly events: number } {
  let events = 0;
  return {
    ...silent,
    event() {
      events += 1;
      if (!meter.count()) throw new Overrun();
    },
    get events() {
      return events;
    },
  };
}

/**
 * A log that records everything. Its hash has two 32-bit lanes of FNV-1a over words, with a shift in each step so that
 * high bits count, too.
 */
export function sessionLog(meter: Meter): SessionLog {
  let low = 0x811c9dc5 | 0;
  let high = 0x2f0b4f1d | 0;
  let events = 0;
  const reached = new Map<string, number>();

  const fold = (words: readonly number[]): void => {
    // Locals, so that the lanes stay in registers until the end.
    let nextLow = foldLow(low, words.length);
    let nextHigh = foldHigh(high, words.length);
    for (let index = 0; index < words.length; index++) {
      const word = words[index] as number;
      nextLow = foldLow(nextLow, word);
      nextHigh = foldHigh(nextHigh, word);
      if (word > 0x7fff_ffff) {
        // `^` drops the bits above 32, so fold them in separately.
        nextLow = foldLow(nextLow, word / 0x1_0000_0000);
        nextHigh = foldHigh(nextHigh, word / 0x1_0000_0000);
      }
    }
    low = nextLow;
    high = nextHigh;
  };
  return {
    answer: (...words) => fold(words),
    event(...words) {
      events += 1;
      fold(words);
      if (!meter.count()) throw new Overrun();
    },
    reached: (what, times = 1) => void reached.set(what, (reached.get(what) ?? 0) + times),
    get events() {
      return events;
    },
    hash: () => [high, low].map((lane) => (lane >>> 0).toString(16).padStart(8, '0')).join(''),
    coverage: () => Object.fromEntries(reached),
  };
}

function foldLow(lane: number, word: number): number {
  const mixed = Math.imul(lane ^ word, 0x01000193);
  return mixed ^ (mixed >>> 15);
}

function foldHigh(lane: number, word: number): number {
  const mixed = Math.imul(lane ^ word, 0x9e3779b1);
  return mixed ^ (mixed >>> 13);
}
