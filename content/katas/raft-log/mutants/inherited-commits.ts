/** Mutants whose commit index only rises within a term, but can fall below one from an earlier term. */
import { mutants } from '#content/testing/mutants.ts';

const of = 'figure-two.ts';
const killedBy = 'commit-never-falls';
const commits = 'this.commitIndex = onMajority;';

export default mutants({
  'slowest-peer-lowers-commit': {
    of,
    killedBy,
    bug: 'A new leader commits what every node has, even if it had already committed more.',
    edits: [[commits, [commits, 'else this.commitIndex = stored.at(-1) || this.commitIndex;']]],
  },
  'majority-lowers-commit': {
    of,
    killedBy,
    bug: 'A new leader skips the check of the term for a committed entry, and moves its commit index back to it.',
    edits: [[commits, [commits, `else if (onMajority > 0 && onMajority < this.commitIndex) ${commits}`]]],
  },
});
