/** @import { Counts } from './grow-only-counter' */

export class Counter {
  /**
   * @param {number} id
   * @param {number} nodes
   */
  constructor(id, nodes) {}

  /** @param {number} amount */
  increment(amount) {}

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
