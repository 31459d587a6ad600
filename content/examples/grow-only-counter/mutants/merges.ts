/** Variants of the solutions that merge incorrectly, with one bug each. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'merge-adds': {
    of: 'array.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'A merge adds the entries, so a duplicate counts twice.',
    edits: [['Math.max(this.entries[node], counts[node])', 'this.entries[node] + counts[node]']],
  },
  'merge-overwrites': {
    of: 'array.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'The last message wins.',
    edits: [['Math.max(this.entries[node], counts[node])', 'counts[node]']],
  },
  'merge-takes-minimum': {
    of: 'array.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'A merge keeps the smaller value.',
    edits: [['Math.max', 'Math.min']],
  },
  'skips-first-entry': {
    of: 'array.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'The loop starts at 1.',
    edits: [['let node = 0', 'let node = 1']],
  },
  'skips-last-entry': {
    of: 'array.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'The loop ends one entry early.',
    edits: [['node < counts.length', 'node < counts.length - 1']],
  },
  'discards-merge': {
    of: 'immutable.js',
    killedBy: 'merge-takes-maximum',
    bug: 'The merged array is never stored.',
    edits: [['this.#state = this.#state.map', 'this.#state.map']],
  },
  'trusts-late-messages': {
    of: 'immutable.js',
    killedBy: 'merge-takes-maximum',
    bug: 'Only the node’s own entry is protected from a late message.',
    edits: [['Math.max(mine, counts[node])', '(node === this.#id ? mine : counts[node])']],
  },
  'merge-ticks': {
    of: 'immutable.js',
    killedBy: 'merge-takes-maximum',
    bug: 'A merge counts as an event, as it does in a vector clock.',
    edits: [['Math.max(mine, counts[node])', 'Math.max(mine, counts[node]) + (node === this.#id ? 1 : 0)']],
  },
  'stops-at-old-entry': {
    of: 'running-total.js',
    killedBy: 'merge-takes-maximum',
    bug: 'The merge ends at the first entry with nothing new.',
    edits: [['continue;', 'break;']],
  },
  'stores-gain': {
    of: 'running-total.js',
    killedBy: 'merge-takes-maximum',
    bug: 'An entry is set to the difference.',
    edits: [['this.seen[node] = count;', 'this.seen[node] = gain;']],
  },
  'first-report-wins': {
    of: 'sparse-map.js',
    killedBy: 'merge-takes-maximum',
    bug: 'An entry is never updated once it is known.',
    edits: [['count > this.entry(node)', 'count > 0 && !this.known.has(node)']],
  },
  'compares-with-own-entry': {
    of: 'sparse-map.js',
    killedBy: 'merge-takes-maximum',
    bug: 'Every entry is compared with the node’s own entry.',
    edits: [['count > this.entry(node)', 'count > this.entry(this.id)']],
  },
});
