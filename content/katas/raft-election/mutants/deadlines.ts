/** Mutants that mishandle a message which arrives after a deadline has passed, but before they have acted on it. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const of = 'ticker.ts';

const renewsOnAdopting: Edit = [
  "if (this.state === 'Leader') this.postponeElection();",
  "if (this.state === 'Leader' || this.electionAt <= this.env.now()) this.postponeElection();",
];
const onMessage = (...lines: string[]): Edit => ['this.adopt(message.term);', [...lines, 'this.adopt(message.term);']];

export default mutants({
  'higher-term-renews-an-expired-deadline': {
    of,
    killedBy: 'election-not-late',
    bug: 'A node polls every 10 ms, and renews an expired deadline when it adopts a higher term.',
    edits: [renewsOnAdopting],
  },
  'fast-ticker-renews-an-expired-deadline': {
    of,
    killedBy: 'election-not-late',
    bug: 'A higher term renews an expired deadline, and the node ticks so fast that most random schedules end early.',
    edits: [renewsOnAdopting, ['TICK_MS = 10', 'TICK_MS = 1']],
  },
  'freed-vote-renews-an-expired-deadline': {
    of,
    killedBy: 'election-not-late',
    bug: 'A higher term renews an expired deadline, but only if the node had voted.',
    edits: [
      [
        'this.votedFor = null;',
        [
          'if (this.votedFor !== null && this.electionAt <= this.env.now()) this.postponeElection();',
          'this.votedFor = null;',
        ],
      ],
    ],
  },
  'stale-vote-extends-an-expired-deadline': {
    of,
    killedBy: 'election-not-late',
    bug: 'A follower whose time is up waits another 15 ms if an old vote arrives.',
    edits: [
      onMessage(
        "const isOldVote = message.type === 'RequestVoteReply' && message.voteGranted && this.state === 'Follower';",
        'if (isOldVote && this.electionAt <= this.env.now()) this.electionAt = this.env.now() + 15;',
      ),
    ],
  },
  'overdue-vote-ignored': {
    of,
    killedBy: 'won-election-taken',
    bug: 'A candidate whose time is up ignores the deciding vote, though it has not yet started the next election.',
    edits: [['if (votes <= (', 'if (this.electionAt <= this.env.now() || votes <= (']],
  },
});
