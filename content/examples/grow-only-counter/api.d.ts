/**
 * One entry per node, indexed by id: how much that node is known to have added.
 */
export type Counts = number[];

/** One node’s replica of the counter. Every entry starts at 0. */
export declare class Counter {
  /** There are 2 to 4 `nodes`, with ids from 0 to `nodes - 1`. */
  constructor(id: number, nodes: number);
  /** Adds `amount`, an integer from 1 to 9, to this node’s own entry. */
  increment(amount: number): void;
  /**
   * Receives another node’s counts and keeps the larger value of each entry.
   * You may keep or change the array.
   */
  merge(counts: Counts): void;
  /**
   * Returns this node’s counts without changing them. The judge copies the
   * array.
   */
  counts(): Counts;
  /** Returns the sum of this node’s counts without changing them. */
  value(): number;
}
