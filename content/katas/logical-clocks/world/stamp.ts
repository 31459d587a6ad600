/** The judge's stamps: read once from the program, and plain data from then on. */
import { readCount, readCounts, readParts } from '#grader/kit/world/reading.ts';
import type { Subject } from '#grader/kit/world/subject.ts';

export interface Stamp {
  readonly lamport: number;
  readonly vector: readonly number[];
}

/** A process's clocks before its first event. */
export const zeroStamp = (processes: number): Stamp => ({ lamport: 0, vector: new Array<number>(processes).fill(0) });

/** Compares entry by entry. The vectors may differ in length. */
export function sameVector(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((entry, index) => entry === b[index]);
}

/** Whether both the Lamport times and the vectors are equal. */
export const sameStamp = (a: Stamp, b: Stamp): boolean => a.lamport === b.lamport && sameVector(a.vector, b.vector);

/** "[1,2]", as the prompt and the diagrams write a vector. */
export const listText = (list: readonly number[]): string => `[${list.join(',')}]`;

/** Formats a stamp for a sentence: "Lamport 3, vector [1,2]". */
export const stampText = (stamp: Stamp): string => `Lamport ${stamp.lamport}, vector ${listText(stamp.vector)}`;

/**
 * Reads a stamp from the program. Throws `Malformed` or `Crash`. `what` names the value in the message if it is not an
 * object.
 */
export function readStamp(subject: Subject, what: string, value: unknown, processes: number): Stamp {
  const { lamport, vector } = readParts(subject, what, value, ['lamport', 'vector']);
  return { lamport: readCount('`lamport`', lamport), vector: readCounts(subject, '`vector`', vector, processes) };
}
