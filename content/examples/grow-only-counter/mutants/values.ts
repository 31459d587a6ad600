/** Variants of the solutions that report the wrong value, with one bug each. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'value-is-own-entry': {
    of: 'array.ts',
    killedBy: 'value-is-sum',
    bug: 'The value ignores other nodes.',
    edits: [['this.entries.reduce((sum, entry) => sum + entry, 0)', 'this.entries[this.id]']],
  },
  'value-is-maximum': {
    of: 'array.ts',
    killedBy: 'value-is-sum',
    bug: 'The value is the largest entry.',
    edits: [['sum + entry', 'Math.max(sum, entry)']],
  },
  'value-is-cached': {
    of: 'immutable.js',
    killedBy: 'value-is-sum',
    bug: 'The value is computed once and never refreshed.',
    edits: [['return this.#state.reduce', 'return this.cached ??= this.#state.reduce']],
  },
  'total-misses-increments': {
    of: 'running-total.js',
    killedBy: 'value-is-sum',
    bug: 'An increment leaves the total unchanged.',
    edits: [['this.total += amount;', '']],
  },
  'total-misses-merges': {
    of: 'running-total.js',
    killedBy: 'value-is-sum',
    bug: 'A merge leaves the total unchanged.',
    edits: [['this.total += gain;', '']],
  },
  'total-adds-whole-entry': {
    of: 'running-total.js',
    killedBy: 'value-is-sum',
    bug: 'A merge adds the whole entry to the total.',
    edits: [['this.total += gain;', 'this.total += count;']],
  },
  'sums-ids': {
    of: 'sparse-map.js',
    killedBy: 'value-is-sum',
    bug: 'The value is the sum of the node ids.',
    edits: [['this.known.values()', 'this.known.keys()']],
  },
  'keeps-last-entry': {
    of: 'sparse-map.js',
    killedBy: 'value-is-sum',
    bug: 'The loop assigns instead of adding.',
    edits: [['sum += count', 'sum = count']],
  },
});
