import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'counts-old-terms-reply': {
    of: 'figure-two.ts',
    killedBy: 'commit-needs-majority',
    bug: 'A leader counts a reply from one of its earlier terms.',
    edits: [
      ["this.state !== 'Leader' || term < this.currentTerm", "this.state !== 'Leader' || index > this.log.length"],
    ],
  },
  'keeps-old-matches': {
    of: 'one-at-a-time.js',
    killedBy: 'commit-needs-majority',
    bug: 'A leader keeps what it knew of its peers in an earlier term.',
    edits: [['this.#match[peer] = 0', 'this.#match[peer] ??= 0']],
  },
  'matches-outlive-vote': {
    of: 'one-at-a-time.js',
    killedBy: 'commit-needs-majority',
    bug: 'A leader forgets its peers’ matches if a message deposes it, but not if it votes.',
    edits: [
      ['this.#match[peer] = 0', 'this.#match[peer] ??= 0'],
      ['this.follow(message.term);', '{ this.follow(message.term); this.#match = {}; }'],
    ],
  },
  'half-is-enough': {
    of: 'one-at-a-time.js',
    killedBy: 'commit-needs-majority',
    bug: 'Half of an even cluster counts as a majority.',
    edits: [['copies > (', 'copies >= (']],
  },
  'counts-sent-entries': {
    of: 'pipeline.ts',
    killedBy: 'commit-needs-majority',
    bug: 'A leader counts what it has sent, not what was acknowledged.',
    edits: [['({ matched }) => matched >=', '({ sent }) => sent >=']],
  },
  'sorts-as-text': {
    of: 'figure-two.ts',
    killedBy: 'commit-needs-majority',
    bug: 'Indexes are sorted as text, so 10 comes before 9.',
    edits: [['.sort((a, b) => b - a)', '.sort().reverse()']],
  },
  'proposal-unsaved': {
    of: 'figure-two.ts',
    killedBy: 'commit-needs-majority',
    bug: 'A leader counts its own copy, which it never saved.',
    edits: [[['command });', 'this.save();'], 'command });']],
  },
  'commits-to-own-end': {
    of: 'figure-two.ts',
    killedBy: 'follower-commits-matched',
    bug: 'A follower commits up to the end of its own log, not of the request.',
    edits: [['Math.min(leaderCommit, index)', 'Math.min(leaderCommit, this.log.length)']],
  },
  'match-outlives-vote': {
    of: 'figure-two.ts',
    killedBy: 'follower-commits-matched',
    bug: 'A follower remembers how far its log matched, even after it has voted for another leader.',
    edits: [
      ['commitIndex = 0;', ['commitIndex = 0;', 'matched = 0;']],
      ['Math.min(leaderCommit, index)', 'Math.min(leaderCommit, (this.matched = Math.max(this.matched, index)))'],
      ['this.follow(message.term);', '{ this.follow(message.term); this.matched = 0; }'],
    ],
  },
  'match-outlives-reply': {
    of: 'figure-two.ts',
    killedBy: 'follower-commits-matched',
    bug: 'A follower remembers how far its log matched, even after a reply has brought a higher term.',
    edits: [
      ['commitIndex = 0;', ['commitIndex = 0;', 'matched = 0;']],
      ['Math.min(leaderCommit, index)', 'Math.min(leaderCommit, (this.matched = Math.max(this.matched, index)))'],
      [
        'follow(term: number): void {',
        ['follow(term: number, isReply = false): void {', '  if (!isReply) this.matched = 0;'],
      ],
      ['this.follow(message.term);', "this.follow(message.term, message.type === 'AppendEntriesReply');"],
    ],
  },
  'match-outlives-re-election': {
    of: 'figure-two.ts',
    killedBy: 'follower-commits-matched',
    bug: 'A follower remembers how far its log matched until the leader changes, not the term.',
    edits: [
      ['commitIndex = 0;', ['commitIndex = 0;', 'matched = 0;', 'leader = -1;']],
      ['Math.min(leaderCommit, index)', 'Math.min(leaderCommit, (this.matched = Math.max(this.matched, index)))'],
      ['const success =', ['if (from !== this.leader) this.matched = 0;', 'this.leader = from;', 'const success =']],
    ],
  },
  'copies-leaders-commit': {
    of: 'one-at-a-time.js',
    killedBy: 'follower-commits-matched',
    bug: 'A follower takes over the leader’s commit index, even beyond its log.',
    edits: [['Math.min(leaderCommit, matched)', 'leaderCommit']],
  },
  'commits-on-refusal': {
    of: 'pipeline.ts',
    killedBy: 'one-command-per-index',
    bug: 'A follower also commits on a request that it refuses.',
    edits: [
      ['if (success) this.commitIndex', 'if (message.term === term && index <= this.log.length) this.commitIndex'],
    ],
  },
  'commit-follows-request': {
    of: 'figure-two.ts',
    killedBy: 'commit-never-falls',
    bug: 'A late request lowers a follower’s commit index.',
    edits: [
      [
        'this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, index));',
        'this.commitIndex = Math.min(leaderCommit, index);',
      ],
    ],
  },
  'short-request-lowers-commit': {
    of: 'figure-two.ts',
    killedBy: 'commit-never-falls',
    bug: 'A higher leaderCommit in a request that ends early lowers the commit index.',
    edits: [
      [
        'this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, index));',
        'if (leaderCommit > this.commitIndex) this.commitIndex = Math.min(leaderCommit, index);',
      ],
    ],
  },
});
