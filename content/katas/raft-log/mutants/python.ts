/** Figure 8, which the slow run judges, and mistakes that are typical of Python. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'counts-copies-of-any-term': {
    of: 'match-and-slices.py',
    killedBy: 'commit-own-term',
    bug: 'A leader commits any entry that a majority has, even from an earlier term.',
    edits: [['self.term_at(on_majority) == self.current_term', 'on_majority > self.commit_index']],
  },
  'index-zero-wraps-around': {
    of: 'match-and-slices.py',
    killedBy: 'request-matches-log',
    bug: 'Index 0 reads log[-1], and so has the term of the last entry.',
    edits: [['if 1 <= index', 'if self.log and index']],
  },
  'assigns-to-a-closed-slice': {
    of: 'match-and-slices.py',
    killedBy: 'conflict-drops-tail',
    bug: 'A follower assigns to a slice of one entry, which keeps those after a conflict.',
    edits: [['self.log[index - 1 :]', 'self.log[index - 1 : index]']],
  },
});
