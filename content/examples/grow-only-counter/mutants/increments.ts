/** Variants of the solutions that count their own increments incorrectly, with one bug each. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'ignores-amount': {
    of: 'array.ts',
    killedBy: 'counts-track-increments',
    bug: 'Every increment adds 1.',
    edits: [['+= amount', '+= 1']],
  },
  'overwrites-own-entry': {
    of: 'array.ts',
    killedBy: 'counts-track-increments',
    bug: 'An increment replaces the entry.',
    edits: [['+= amount', '= amount']],
  },
  'always-first-entry': {
    of: 'array.ts',
    killedBy: 'counts-track-increments',
    bug: 'Every node adds to entry 0.',
    edits: [['this.entries[this.id]', 'this.entries[0]']],
  },
  'starts-at-one': {
    of: 'array.ts',
    killedBy: 'counts-track-increments',
    bug: 'Entries start at 1.',
    edits: [['fill(0)', 'fill(1)']],
  },
  'ids-from-one': {
    of: 'immutable.js',
    killedBy: 'counts-track-increments',
    bug: 'An increment is stored as if ids started at 1.',
    edits: [['with(this.#id,', 'with(this.#id - 1,']],
  },
  'discards-increment': {
    of: 'immutable.js',
    killedBy: 'counts-track-increments',
    bug: 'The updated array is never stored.',
    edits: [['this.#state = this.#state.with', 'this.#state.with']],
  },
  'adds-to-sum': {
    of: 'immutable.js',
    killedBy: 'counts-track-increments',
    bug: 'An increment starts from the sum of all entries.',
    edits: [['this.#state[this.#id] + amount', 'this.value() + amount']],
  },
  'increments-total-only': {
    of: 'running-total.js',
    killedBy: 'counts-track-increments',
    bug: 'An increment never reaches the counts.',
    edits: [['this.seen[this.id] += amount;', '']],
  },
  'sorts-counts': {
    of: 'running-total.js',
    killedBy: 'counts-track-increments',
    bug: 'The counts are sorted by size instead of by node.',
    edits: [['this.seen.slice()', 'this.seen.toSorted()']],
  },
  'string-key': {
    of: 'sparse-map.js',
    killedBy: 'counts-track-increments',
    bug: 'The node’s own entry is written under a string and read under a number.',
    edits: [['this.known.set(this.id,', 'this.known.set(String(this.id),']],
  },
});
