/** Mutants that start elections wrongly, early or late. Each has one bug and names the rule that must kill it. */
import { mutants } from '../../../testing/mutants.ts';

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
  'candidate-reuses-its-draw': {
    of: 'plain.js',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'A follower draws its timeout anew, but a candidate tries again after the one that it had.',
    edits: [
      [
        ['this.#votes = { [this.id]: true };', 'this.#waitForLeader();'],
        ['this.#votes = { [this.id]: true };', "this.#again('election', this.patience, () => this.#campaign());"],
      ],
      [
        "this.#again('election', 150 + 150 * this.#env.random(), () => this.#campaign());",
        [
          'this.patience = 150 + 150 * this.#env.random();',
          "this.#again('election', this.patience, () => this.#campaign());",
        ],
      ],
    ],
  },
  'drawn-once-per-start': {
    of: 'closures.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'The timeout is drawn once when the node starts, and used for good.',
    edits: [
      [
        "let role: Role = 'Follower';",
        ['const patience = 150 + Math.floor(environment.random() * 151);', "let role: Role = 'Follower';"],
      ],
      ['150 + Math.floor(environment.random() * 151)', 'patience'],
    ],
  },
  'fixed-timeout': {
    of: 'class-with-fields.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'Every election starts exactly 200 ms after the last reset.',
    edits: [['150 + 150 * this.environment.random()', '200']],
  },
  'timeout-from-the-id': {
    of: 'roles.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'The timeout is computed from the id: different on each node, but always the same.',
    edits: [['140 * this.node.environment.random()', '((this.node.id * 37) % 140)']],
  },
  'timeout-nearly-fixed': {
    of: 'reducer.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'The timeout is drawn from a range of 5 ms.',
    edits: [['150 + 150 * this.environment.random()', '200 + 5 * this.environment.random()']],
  },
  'asks-again-after-its-candidacy': {
    of: 'ticker.ts',
    killedBy: 'candidacy-starts-new-term',
    bug: 'A node goes on asking for votes after it has become a follower.',
    edits: [["this.state === 'Candidate' && now >= this.askAgainAt", 'now >= this.askAgainAt']],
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
  'lonely-leader-never-draws': {
    of: 'leads-while-heard.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'A leader that steps down for lack of a majority always waits 200 ms.',
    edits: [
      [
        'if (!this.isMajority(heard)) return this.becomeFollower();',
        [
          'if (!this.isMajority(heard)) {',
          "  this.state = 'Follower';",
          '  return this.then(200, () => this.becomeCandidate());',
          '}',
        ],
      ],
    ],
  },
  'follower-timeout-nearly-fixed': {
    of: 'class-with-fields.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'A follower draws its timeout from a range of 5 ms.',
    edits: [['150 + 150 * ', "150 + (this.state === 'Candidate' ? 150 : 5) * "]],
  },
  'follower-never-draws': {
    of: 'class-with-fields.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'Only a candidate draws its timeout; a follower always waits 200 ms.',
    edits: [
      [
        '150 + 150 * this.environment.random()',
        "this.state === 'Candidate' ? 150 + 150 * this.environment.random() : 200",
      ],
    ],
  },
  'heartbeat-sets-a-fixed-deadline': {
    of: 'ticker.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'After a heartbeat, the election is always due 200 ms later.',
    edits: [
      [
        ["this.state = 'Follower';", 'this.postponeElection();'],
        ["this.state = 'Follower';", 'this.electionAt = this.env.now() + 200;'],
      ],
    ],
  },
  'first-timeout-fixed': {
    of: 'ticker.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'After every start, the election is due 200 ms later.',
    edits: [
      [
        ['this.postponeElection();', 'this.env.setTimer(TICK_MS, this.tick);'],
        ['this.electionAt = 200;', 'this.env.setTimer(TICK_MS, this.tick);'],
      ],
    ],
  },
});
