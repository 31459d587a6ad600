/** Mutants that start elections too early. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'deposed-leader-runs-again-at-once': {
    of: 'ticker.ts',
    killedBy: 'election-not-early',
    bug: 'A leader that steps down keeps the long past deadline of its own election.',
    edits: [["if (this.state === 'Leader') this.postponeElection();", '']],
  },
  'alone-from-the-start': {
    of: 'epochs.ts',
    killedBy: 'election-not-early',
    bug: 'A node without peers has nobody to wait for, and elects itself when it starts.',
    edits: [
      [
        ['start(): void {', '  this.awaitLeader();'],
        [
          'start(): void {',
          '  if (this.environment.peers.length === 0) this.campaign();',
          '  else this.awaitLeader();',
        ],
      ],
    ],
  },
  'election-at-start-up': {
    of: 'handler-table.js',
    killedBy: 'election-not-early',
    bug: 'A node that starts up calls an election at once.',
    edits: [
      [
        ['Object.assign(this, this.env.disk.load());', 'this.wakeIn(election(this.env));'],
        ['Object.assign(this, this.env.disk.load());', 'this.wakeIn(0);'],
      ],
    ],
  },
  'grant-resets-no-timer': {
    of: 'closures.ts',
    killedBy: 'election-not-early',
    bug: 'Granting a vote does not reset the election timer.',
    edits: [
      [
        ['remember({ votedFor: request.candidateId });', 'election.restart();'],
        'remember({ votedFor: request.candidateId });',
      ],
    ],
  },
  'heartbeat-resets-no-timer': {
    of: 'plain.js',
    killedBy: 'election-not-early',
    bug: 'A heartbeat does not reset the election timer.',
    edits: [[['this.#follow(term);', 'this.#waitForLeader();'], 'this.#follow(term);']],
  },
  impatient: {
    of: 'class-with-fields.ts',
    killedBy: 'election-not-early',
    bug: 'Elections start 100 to 250 ms after the last heartbeat.',
    edits: [['150 + 150 * this.environment.random()', '100 + 150 * this.environment.random()']],
  },
  'old-timer-not-cleared': {
    of: 'class-with-fields.ts',
    killedBy: 'election-not-early',
    bug: 'A reset sets a new election timer without clearing the old one.',
    edits: [
      [['private resetElectionTimer(): void {', '  this.stopElectionTimer();'], 'private resetElectionTimer(): void {'],
    ],
  },
  'stale-election-timer-obeyed': {
    of: 'epochs.ts',
    killedBy: 'election-not-early',
    bug: 'A stale election timer is only ignored by a leader, not by a follower that has heard from one since.',
    edits: [['epoch === this.epoch', "epoch === this.epoch || this.state === 'Follower'"]],
  },
});
