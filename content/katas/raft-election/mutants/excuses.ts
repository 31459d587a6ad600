/** Mutants that bring about a condition under which one check says nothing. Another must then catch them. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const of = 'class-with-fields.ts';

/** Counts the timeouts under this condition until the node wins, and waits longer under it for each. */
const backingOff = (condition: string): Edit[] => [
  ['readonly id: number;', ['readonly id: number;', 'strikes = 0;']],
  ["this.state = 'Leader';", ["this.state = 'Leader';", 'this.strikes = 0;']],
  ['this.currentTerm += 1;', [`if (${condition}) this.strikes++;`, 'this.currentTerm += 1;']],
  ['setTimer(delay,', `setTimer(${condition} ? Math.min(300, delay + 5 * this.strikes) : delay,`],
];

export default mutants({
  'floods-once-it-has-stepped-down': {
    of: 'leads-while-heard.ts',
    killedBy: 'heartbeat-interval',
    bug: 'A leader sends its heartbeats before it checks its majority. Once it has lost one, it sends them every 10 ms.',
    edits: [
      ['private cancel =', ['private beatMs = 50;', 'private cancel =']],
      ['if (!this.isMajority(heard)) return this.becomeFollower();', ''],
      [
        'this.then(50, () => this.lead());',
        [
          'if (this.isMajority(heard)) return this.then(this.beatMs, () => this.lead());',
          'this.beatMs = 10;',
          'this.becomeFollower();',
        ],
      ],
    ],
  },
  'timeout-grows-with-the-term': {
    of,
    killedBy: 'election-timeout-drawn-anew',
    bug: 'Each term adds 1 ms to the timeout, up to 300 ms, so it never varies in a node that starts in a high term.',
    edits: [['setTimer(delay,', 'setTimer(Math.min(300, delay + this.currentTerm),']],
  },
  'repeats-its-vote-instead-of-standing': {
    of,
    killedBy: 'every-request-answered',
    bug: 'A voter whose time is up sends its vote again, which resets its timer.',
    edits: [
      [
        'this.currentTerm += 1;',
        [
          'if (this.votedFor !== null && this.votedFor !== this.id) {',
          "  this.environment.send(this.votedFor, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted: true });",
          '  return this.resetElectionTimer();',
          '}',
          'this.currentTerm += 1;',
        ],
      ],
    ],
  },
  'winner-wipes-its-saved-vote': {
    of,
    killedBy: 'one-vote-per-term',
    bug: 'A new leader saves its term without its vote, so a restart agrees with the disk and still frees the vote.',
    edits: [
      [
        "this.state = 'Leader';",
        [
          "this.state = 'Leader';",
          'this.environment.disk.save({ currentTerm: this.currentTerm, votedFor: null, log: this.log });',
        ],
      ],
    ],
  },
  'saves-a-term-ahead': {
    of,
    killedBy: 'candidacy-starts-new-term',
    bug: 'A node saves the next term instead of its vote, so its disk is never behind a message.',
    edits: [
      ['currentTerm: this.currentTerm, votedFor: this.votedFor', 'currentTerm: this.currentTerm + 1, votedFor: null'],
    ],
  },
  'followers-back-off-sticks-at-its-cap': {
    of,
    killedBy: 'election-timeout-drawn-anew',
    bug: 'Each silent leader adds 5 ms to a follower’s timeout, up to 300 ms, so only its first timeouts vary.',
    edits: backingOff("this.state === 'Follower' && this.votedFor === null"),
  },
  'voters-back-off-sticks-at-its-cap': {
    of,
    killedBy: 'election-timeout-drawn-anew',
    bug: 'Each wasted vote adds 5 ms to a voter’s timeout, up to 300 ms, so only its first timeouts vary.',
    edits: backingOff('this.votedFor !== null && this.votedFor !== this.id'),
  },
});
