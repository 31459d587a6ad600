import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'obeys-older-term': {
    of: 'figure-two.ts',
    killedBy: 'older-term-refused',
    bug: 'A follower accepts a replaced leader’s request.',
    edits: [['if (term < this.currentTerm) return false;', '']],
  },
  'ignores-term-in-reply': {
    of: 'one-at-a-time.js',
    killedBy: 'higher-term-adopted',
    bug: 'Only a request makes a leader step down.',
    edits: [
      [
        'if (message.term > this.currentTerm)',
        "if (message.type === 'AppendEntries' && message.term > this.currentTerm)",
      ],
    ],
  },
  'leads-next-term': {
    of: 'one-at-a-time.js',
    killedBy: 'elections-obeyed',
    bug: 'A new leader increments its term, instead of taking the one that it won.',
    edits: [["'Leader', term", "'Leader', this.currentTerm + 1"]],
  },
  'commit-index-unset': {
    of: 'one-at-a-time.js',
    killedBy: 'state-well-formed',
    bug: 'The commit index has no first value.',
    edits: [['commitIndex = 0;', 'commitIndex;']],
  },
  'resigns-when-refused': {
    of: 'figure-two.ts',
    killedBy: 'elections-obeyed',
    bug: 'A leader steps down at any refusal, and so gets no further tick or proposal.',
    edits: [['if (success) this.commit();', ['if (success) this.commit();', "else this.state = 'Follower';"]]],
  },
});
