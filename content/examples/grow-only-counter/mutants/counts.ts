/** One wrong program for each rule. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'ignores-amount': {
    of: 'array.ts',
    killedBy: 'counts-track-increments',
    bug: 'Every increment adds 1.',
    edits: [['+= amount', '+= 1']],
  },
  'merge-adds': {
    of: 'array.ts',
    killedBy: 'merge-takes-maximum',
    bug: 'A merge adds the entries, so a duplicate counts twice.',
    edits: [['Math.max(this.entries[node], counts[node])', 'this.entries[node] + counts[node]']],
  },
  'value-is-own-entry': {
    of: 'array.ts',
    killedBy: 'value-is-sum',
    bug: 'The value ignores other nodes.',
    edits: [['this.entries.reduce((sum, entry) => sum + entry, 0)', 'this.entries[this.id]']],
  },
});
