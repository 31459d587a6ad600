import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'always-truncates': {
    of: 'figure-two.ts',
    killedBy: 'truncate-only-at-conflict',
    bug: 'A follower cuts its log after the previous entry, even for a late request.',
    edits: [
      ['let index = prevLogIndex;', ['this.log.length = prevLogIndex;', 'let index = prevLogIndex;']],
      ['if (entries.length > 0) this.save();', 'this.save();'],
    ],
  },
  'overwrites-in-place': {
    of: 'figure-two.ts',
    killedBy: 'conflict-drops-tail',
    bug: 'A follower replaces a conflicting entry, but keeps those after it.',
    edits: [['this.log = [...this.log.slice(0, index - 1), entry];', 'this.log[index - 1] = entry;']],
  },
  'compares-commands': {
    of: 'figure-two.ts',
    killedBy: 'conflict-drops-tail',
    bug: 'A follower looks for a conflict in the commands, not in the terms.',
    edits: [['this.termAt(index) === entry.term', 'this.log[index - 1]?.command === entry.command']],
  },
  'acknowledges-own-end': {
    of: 'one-at-a-time.js',
    killedBy: 'reply-names-match',
    bug: 'A follower acknowledges the end of its own log.',
    edits: [['reply(true, matched)', 'reply(true, this.log.length)']],
  },
  'checks-only-length': {
    of: 'figure-two.ts',
    killedBy: 'previous-entry-checked',
    bug: 'A follower checks that it has a previous entry, but not that entry’s term.',
    edits: [['this.termAt(prevLogIndex) !== prevLogTerm', 'prevLogIndex > this.log.length']],
  },
  'trusts-own-term': {
    of: 'figure-two.ts',
    killedBy: 'previous-entry-checked',
    bug: 'A follower takes a previous entry of the leader’s term for granted, because its own leader never skips one.',
    edits: [['if (this.termAt(prevLogIndex)', 'if (prevLogTerm !== term && this.termAt(prevLogIndex)']],
  },
  'heartbeats-unchecked': {
    of: 'figure-two.ts',
    killedBy: 'previous-entry-checked',
    bug: 'A follower accepts every request without entries.',
    edits: [['if (this.termAt(prevLogIndex)', 'if (entries.length > 0 && this.termAt(prevLogIndex)']],
  },
  'stores-first-entry-only': {
    of: 'one-at-a-time.js',
    killedBy: 'entries-stored',
    bug: 'A follower expects one entry per request, as its own leader sends.',
    edits: [['...entries.slice(firstNew)', 'entries[firstNew]']],
  },
  'stores-overlap-twice': {
    of: 'one-at-a-time.js',
    killedBy: 'entries-stored',
    bug: 'A follower appends a whole request of which it had a part.',
    edits: [['...entries.slice(firstNew)', '...entries']],
  },
  'stale-request-unanswered': {
    of: 'figure-two.ts',
    killedBy: 'every-request-answered',
    bug: 'A request from an older term gets no reply.',
    edits: [
      ['const success = this.append', ['if (message.term < this.currentTerm) return;', 'const success = this.append']],
    ],
  },
});
