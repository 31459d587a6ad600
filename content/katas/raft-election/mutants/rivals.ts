/** Mutants that miscount their votes only after a rival's term of office, or in an unusual cluster. */
import { mutants } from '#content/testing/mutants.ts';

const of = 'class-with-fields.ts';

export default mutants({
  'votes-of-its-last-win-counted': {
    of,
    killedBy: 'leader-has-majority',
    bug: 'A candidate also counts a late vote for the last term that it led.',
    edits: [
      ['private votes =', ['private ledTerm = -1;', 'private votes =']],
      ["this.state = 'Leader';", ["this.state = 'Leader';", 'this.ledTerm = this.currentTerm;']],
      ['message.term !== this.currentTerm', 'message.term !== this.currentTerm && message.term !== this.ledTerm'],
    ],
  },
  'half-of-six-is-a-majority': {
    of,
    killedBy: 'leader-has-majority',
    bug: 'Majorities come from a table, which is wrong for six nodes.',
    edits: [['Math.floor(clusterSize / 2) + 1', '[0, 1, 2, 2, 3, 3, 3, 4][clusterSize]']],
  },
  'voters-kept-as-bits': {
    of,
    killedBy: 'won-election-taken',
    bug: 'A voter is noted as the bit of its id, so ids that are 32 apart count as one.',
    edits: [
      ['this.votes.add(from)', 'this.votes.add(1 << from)'],
      ['new Set([this.id])', 'new Set([1 << this.id])'],
    ],
  },
});
