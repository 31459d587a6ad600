/** What a session remembers of everything that happened: a running hash, the number of events, and how often what was reached. */
export interface Log {
  /** Takes one event into the hash and counts it. Only integers that the judge has checked. */
  event(...words: readonly number[]): void;
  /** Takes an answer that is no event into the hash. */
  answer(...words: readonly number[]): void;
  /** Counts something reached, in a learner's words: `Messages delivered`. */
  reached(what: string, times?: number): void;
}

export interface SessionLog extends Log {
  readonly events: number;
  /** 16 hex digits. */
  hash(): string;
  coverage(): Record<string, number>;
}

/** Forgets everything: for executions that only look for a smaller counterexample. */
export const silent: Log = { event() {}, answer() {}, reached() {} };

/** Forgets everything but how much there was. */
export function tallyLog(): Log & { readonly events: number } {
  let events = 0;
  return {
    ...silent,
    event: () => void (events += 1),
    get events() {
      return events;
    },
  };
}

/** The hash has two 32-bit lanes of FNV-1a over words, with a shift in each step so that high bits count, too. */
export function sessionLog(): SessionLog {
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
        // Counts beyond 32 bits differ in what `^` drops.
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
