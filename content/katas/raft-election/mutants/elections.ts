/** Mutants that stand for election wrongly. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'asks-a-bare-majority': {
    of: 'ticker.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'A candidate asks only as many peers as it needs for a majority.',
    edits: [
      [
        ['for (const peer of this.env.peers) {', '  if (this.answers.has(peer)) continue;'],
        [
          'for (const peer of this.env.peers.slice(0, Math.floor((this.env.peers.length + 1) / 2))) {',
          '  if (this.answers.has(peer)) continue;',
        ],
      ],
    ],
  },
  'current-term-sent-as-last-log-term': {
    of: 'roles.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'The request carries the current term where the term of the last log entry belongs.',
    edits: [['lastLogTerm: node.lastLogTerm,', 'lastLogTerm: node.currentTerm,']],
  },
  'first-log-entry-sent': {
    of: 'class-with-fields.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'The request carries the term of the first log entry instead of the last.',
    edits: [['lastLogTerm: this.lastLogTerm(),', 'lastLogTerm: this.log[0]?.term ?? 0,']],
  },
  'last-index-counted-from-zero': {
    of: 'plain.js',
    killedBy: 'candidacy-starts-new-term',
    bug: 'The last log index is counted from 0, as in an array.',
    edits: [
      [
        'const [lastLogTerm, lastLogIndex] = this.#lastEntry();',
        ['const [lastLogTerm, length] = this.#lastEntry();', 'const lastLogIndex = Math.max(0, length - 1);'],
      ],
    ],
  },
  'lone-node-does-not-vote': {
    of: 'closures.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'A node without peers raises the term and leads, but spares itself its own vote.',
    edits: [['votedFor: id }', 'votedFor: peers.length > 0 ? id : null }']],
  },
  'log-on-disk-left-out-of-the-request': {
    of: 'reducer.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'A candidate asks as if its log were empty.',
    edits: [['...lastOf(state)', 'lastLogIndex: 0, lastLogTerm: 0']],
  },
  'term-raised-by-two': {
    of: 'closures.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'An election raises the term by two.',
    edits: [['persistent.currentTerm + 1', 'persistent.currentTerm + 2']],
  },
  'asks-again-after-its-candidacy': {
    of: 'ticker.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'A node goes on asking for votes after it has become a follower.',
    edits: [["this.state === 'Candidate' && now >= this.askAgainAt", 'now >= this.askAgainAt']],
  },
});
