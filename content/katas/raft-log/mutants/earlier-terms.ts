import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'figure-eight': {
    of: 'figure-two.ts',
    killedBy: 'commit-own-term',
    bug: 'A leader commits any entry that a majority has, even from an earlier term.',
    edits: [['if (this.termAt(onMajority) === this.currentTerm)', 'if (onMajority > this.commitIndex)']],
  },
  'figure-eight-on-ticks': {
    of: 'one-at-a-time.js',
    killedBy: 'leader-has-committed',
    bug: 'A leader that sends one entry per tick counts copies of an earlier term’s entry.',
    edits: [
      ['const isOwn = this.log[index - 1].term === this.currentTerm;', ''],
      ['isOwn && ', ''],
    ],
  },
  'figure-eight-in-a-pipeline': {
    of: 'pipeline.ts',
    killedBy: 'leader-has-committed',
    bug: 'A leader that sends at once counts copies of an earlier term’s entry.',
    edits: [[' && this.termAt(index) === this.currentTerm', '']],
  },
  'checks-last-entrys-term': {
    of: 'figure-two.ts',
    killedBy: 'commit-own-term',
    bug: 'A leader checks the term of its last entry, not of the one that it commits.',
    edits: [
      [
        'if (this.termAt(onMajority) === this.currentTerm)',
        'if (onMajority > this.commitIndex && this.termAt(this.log.length) === this.currentTerm)',
      ],
    ],
  },
});
