/** The only file that touches the submission. It guards every call and copies every answer. */
import { Malformed, readCount, readCounts } from '#grader/kit/world/reading.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Counter } from '../api.d.ts';

export type State = { counts: number[]; value: number };

/** Creates one node's counter. An exception or a malformed answer ends the execution as a `Crash`. */
export function createReplica(subject: Subject, id: number, nodes: number) {
  // Each node loads the module again, so nodes cannot share state through its variables.
  const exports = subject.load() as { Counter: typeof Counter };
  const counter = subject.touch(() => new exports.Counter(id, nodes));
  return {
    increment(amount: number): void {
      subject.call('increment()', () => counter.increment(amount));
    },
    merge(counts: readonly number[]): void {
      const copy = subject.handOver(counts.slice());
      subject.call('merge()', () => counter.merge(copy));
    },
    read(): State {
      try {
        const answer = subject.call('counts()', () => counter.counts());
        const counts = readCounts(subject, 'the result of counts()', answer, nodes);
        const value = subject.call('value()', () => counter.value());
        return { counts, value: readCount('the result of value()', value) };
      } catch (error) {
        throw error instanceof Malformed ? subject.misuse(`On node ${id}, ${error.message}`, undefined) : error;
      }
    },
  };
}
