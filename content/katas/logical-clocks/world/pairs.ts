/** What `concurrentPairs` and `verify` are given, and how to read what they return. */
import { Malformed, readCount, readList } from '#grader/kit/world/reading.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { plain } from './drawing.ts';
import type { Happening } from './execution.ts';
import type { Stamp } from './stamp.ts';

/** One line of the trace, in the contract's format. */
export interface GivenLine {
  process: number;
  kind: Happening['kind'];
  message?: number;
  lamport: number;
  vector: number[];
}

/** A deep copy to give to the program, which shares no array or object with anything else. */
export const linesOf = ({
  history,
  stamps,
}: {
  history: readonly Happening[];
  stamps: readonly Stamp[];
}): GivenLine[] =>
  history.map(({ process, kind, message }, index) => {
    const { lamport, vector } = plain(stamps[index]!);
    return message === undefined ? { process, kind, lamport, vector } : { process, kind, message, lamport, vector };
  });

export type Pair = readonly [number, number];

export interface ReadPairs {
  pairs: readonly Pair[];
  /** Describes the part of the result that does not fit the contract. */
  malformed: string | null;
}

/**
 * Reads at most `most` index pairs from the program. Stops at the first bad entry and describes it in `malformed`. Throws
 * only `Crash`.
 */
export function readPairs(subject: Subject, value: unknown, most: number): ReadPairs {
  const pairs: Pair[] = [];
  try {
    for (const entry of readList(subject, 'the answer', value, most))
      pairs.push(readPair(subject, entry, pairs.length));
    return { pairs, malformed: null };
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    return { pairs, malformed: error.message };
  }
}

/** Naming an entry costs more than reading it, so only a bad one gets its name. */
function readPair(subject: Subject, entry: unknown, index: number): Pair {
  try {
    const ends = readList(subject, '', entry, 16);
    if (ends.length !== 2) throw new Malformed(` has ${ends.length} indices, not 2`);
    return [readCount('[0]', ends[0]), readCount('[1]', ends[1])];
  } catch (error) {
    throw error instanceof Malformed ? new Malformed(`entry ${index}${error.message}`) : error;
  }
}
