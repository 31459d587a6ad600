/** Mutants that start elections late, or never. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'any-request-resets-the-timer': {
    of: 'class-with-fields.ts',
    killedBy: 'election-not-late',
    bug: 'Every RequestVote resets the election timer, refused ones too.',
    edits: [
      [
        ['this.votedFor = message.candidateId;', 'this.save();', 'this.resetElectionTimer();'],
        ['this.votedFor = message.candidateId;', 'this.save();'],
      ],
      [
        "this.environment.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });",
        [
          "if (this.state === 'Follower') this.resetElectionTimer();",
          "this.environment.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });",
        ],
      ],
    ],
  },
  'candidate-asks-again-in-the-same-term': {
    of: 'ticker.ts',
    killedBy: 'election-not-late',
    bug: 'A candidate whose time is up asks again in the same term instead of starting a new one.',
    edits: [
      [
        'if (now >= this.electionAt) {',
        [
          "if (now >= this.electionAt && this.state === 'Candidate') {",
          '  this.postponeElection();',
          '  this.askForVotes();',
          '  return;',
          '}',
          'if (now >= this.electionAt) {',
        ],
      ],
    ],
  },
  'candidate-never-tries-again': {
    of: 'plain.js',
    killedBy: 'election-not-late',
    bug: 'A candidate that gets no majority waits for ever: its election sets no timer.',
    edits: [
      [
        ['this.#votes = { [this.id]: true };', 'this.#waitForLeader();'],
        ['this.#votes = { [this.id]: true };', "this.#stop('election');"],
      ],
    ],
  },
  'deposed-leader-waits-for-ever': {
    of: 'class-with-fields.ts',
    killedBy: 'election-not-late',
    bug: 'A leader that steps down starts no election timer.',
    edits: [[['this.stopHeartbeats();', 'this.resetElectionTimer();'], 'this.stopHeartbeats();']],
  },
  'gives-up-after-fifty-elections': {
    of: 'epochs.ts',
    killedBy: 'election-not-late',
    bug: 'After fifty elections without a winner in between, a node gives up.',
    edits: [
      ['private epoch = 0;', ['private epoch = 0;', 'private inVain = 0;']],
      ['if (!stale) {', ['if (!stale) {', '  this.inVain = 0;']],
      [
        'private campaign(): void {',
        ['private campaign(): void {', '  if (this.inVain === 50) return;', '  this.inVain += 1;'],
      ],
      ["this.state = 'Leader';", ["this.state = 'Leader';", 'this.inVain = 0;']],
    ],
  },
  'higher-term-resets-the-timer': {
    of: 'epochs.ts',
    killedBy: 'election-not-late',
    bug: 'A higher term alone resets the election timer of a follower.',
    edits: [
      ["const led = this.state === 'Leader';", ''],
      ['if (led) this.awaitLeader();', 'this.awaitLeader();'],
    ],
  },
  'no-timer-after-a-restart': {
    of: 'roles.ts',
    killedBy: 'election-not-late',
    bug: 'A node that finds something on its disk waits for a leader without a timer.',
    edits: [['this.role.enter();', 'if (this.environment.disk.load() === null) this.role.enter();']],
  },
  'replies-reset-the-timer': {
    of: 'handler-table.js',
    killedBy: 'election-not-late',
    bug: 'A candidate starts its timer over with every reply, refusals too.',
    edits: [
      [
        'function count(node, reply, from) {',
        ['function count(node, reply, from) {', '  node.wakeIn(election(node.env));'],
      ],
    ],
  },
  'stale-heartbeat-resets-the-timer': {
    of: 'closures.ts',
    killedBy: 'election-not-late',
    bug: 'A heartbeat of an older term is refused, but resets the election timer.',
    edits: [
      [
        ['if (success) {', '  follow(heartbeat.term);', '  election.restart();', '}'],
        ['if (success) {', '  follow(heartbeat.term);', '}', "if (role !== 'Leader') election.restart();"],
      ],
    ],
  },
  'too-patient': {
    of: 'reducer.ts',
    killedBy: 'election-not-late',
    bug: 'Elections start 300 to 600 ms after the last heartbeat.',
    edits: [['150 + 150 * this.environment.random()', '300 + 300 * this.environment.random()']],
  },
  'lonely-leader-retires': {
    of: 'leads-while-heard.ts',
    killedBy: 'election-not-late',
    bug: 'A leader that has had no majority for two seconds steps down, and starts no election timer.',
    edits: [
      ['TIMEOUT_MS = 300', 'TIMEOUT_MS = 2_000'],
      ['return this.becomeFollower();', "return void (this.state = 'Follower');"],
    ],
  },
  'ticks-22-ms-apart': {
    of: 'ticker.ts',
    killedBy: 'election-not-late',
    bug: 'The clock is polled every 22 ms, so that an election can be 2 ms late.',
    edits: [
      ['TICK_MS = 10', 'TICK_MS = 22'],
      ['HEARTBEAT_MS = 45', 'HEARTBEAT_MS = 30'],
    ],
  },
  'late-ticker-with-math-random': {
    of: 'ticker.ts',
    killedBy: 'election-not-late',
    bug: 'The clock is polled every 22 ms, and the timeout is drawn from Math.random.',
    edits: [
      ['TICK_MS = 10', 'TICK_MS = 22'],
      ['HEARTBEAT_MS = 45', 'HEARTBEAT_MS = 30'],
      ['this.env.random()', 'Math.random()'],
    ],
  },
  'ticks-21-ms-apart': {
    of: 'ticker.ts',
    killedBy: 'election-not-late',
    bug: 'The clock is polled every 21 ms, so that an election can be late by less than a millisecond.',
    edits: [
      ['TICK_MS = 10', 'TICK_MS = 21'],
      ['HEARTBEAT_MS = 45', 'HEARTBEAT_MS = 30'],
    ],
  },
});
