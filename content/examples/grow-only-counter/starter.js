/** @import { Counts } from './grow-only-counter' */

export class Counter {
  /**
   * @param {number} id
   * @param {number} nodes
   */
  constructor(id, nodes) {}

  // Add to this node’s own entry.
  /** @param {number} amount */
  increment(amount) {}

  // These counts may be out of date, or a duplicate.
  /** @param {Counts} counts */
  merge(counts) {}

  /** @returns {Counts} */
  counts() {
    throw new Error('Not implemented');
  }

  /** @returns {number} */
  value() {
    throw new Error('Not implemented');
  }
}
