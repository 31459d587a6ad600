/** Mutants that keep waiting equally long. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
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
  'timeout-from-term-and-id': {
    of: 'class-with-fields.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'The timeout is computed from the term and the id: it varies, but not by chance.',
    edits: [['150 * this.environment.random()', '((this.id * 37 + this.currentTerm * 53) % 150)']],
  },
  'follower-timeout-from-the-term': {
    of: 'ticker.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'After a heartbeat, the timeout is computed from the term. All others are drawn.',
    edits: [
      [
        ["this.state = 'Follower';", 'this.postponeElection();'],
        ["this.state = 'Follower';", 'this.electionAt = this.env.now() + 150 + ((this.currentTerm * 37) % 150);'],
      ],
    ],
  },
  'timeout-nearly-fixed': {
    of: 'reducer.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'The timeout is drawn from a range of 5 ms.',
    edits: [['150 + 150 * this.environment.random()', '200 + 5 * this.environment.random()']],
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
  'odd-ticker-hides-a-fixed-deadline': {
    of: 'ticker.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'After a heartbeat, the election is always due 200 ms later, and only a 16 ms ticker makes the wait vary.',
    edits: [
      ['TICK_MS = 10', 'TICK_MS = 16'],
      [
        ["this.state = 'Follower';", 'this.postponeElection();'],
        ["this.state = 'Follower';", 'this.electionAt = this.env.now() + 200;'],
      ],
    ],
  },
  'beaten-candidate-never-draws': {
    of: 'ticker.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'A candidate that hears from the leader of its term always waits 200 ms.',
    edits: [
      [
        ["this.state = 'Follower';", 'this.postponeElection();'],
        [
          "if (this.state === 'Candidate') this.electionAt = this.env.now() + 200;",
          'else this.postponeElection();',
          "this.state = 'Follower';",
        ],
      ],
    ],
  },
  'new-leader-sets-a-fixed-deadline': {
    of: 'ticker.ts',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'After the heartbeat that brings a new term, the election is always due 200 ms later.',
    edits: [
      ['this.adopt(message.term);', ['this.isNews = message.term > this.currentTerm;', 'this.adopt(message.term);']],
      [
        ["this.state = 'Follower';", 'this.postponeElection();'],
        [
          "this.state = 'Follower';",
          'if (this.isNews) this.electionAt = this.env.now() + 200;',
          'else this.postponeElection();',
        ],
      ],
    ],
  },
});
