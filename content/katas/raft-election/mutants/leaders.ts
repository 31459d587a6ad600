/** Mutants that lead wrongly, or beside another leader. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'leader-takes-a-rivals-term': {
    of: 'class-with-fields.ts',
    killedBy: 'single-leader-per-term',
    bug: 'A leader that hears from the leader of a higher term takes the term, but goes on leading in it.',
    edits: [
      [
        'if (message.term > this.currentTerm) this.adoptTerm(message.term);',
        [
          "if (message.term > this.currentTerm && this.state === 'Leader' && message.type === 'AppendEntries') {",
          '  this.currentTerm = message.term;',
          '  this.votedFor = null;',
          '  this.save();',
          '} else if (message.term > this.currentTerm) this.adoptTerm(message.term);',
        ],
      ],
      [
        ["this.state = 'Follower';", 'this.resetElectionTimer();'],
        ["if (this.state !== 'Leader') {", "  this.state = 'Follower';", '  this.resetElectionTimer();', '}'],
      ],
    ],
  },
  'first-heartbeat-waits': {
    of: 'class-with-fields.ts',
    killedBy: 'heartbeat-on-winning',
    bug: 'A new leader sends its first heartbeats 50 ms after it has won.',
    edits: [['this.heartbeat();', 'this.heartbeatTimer = this.environment.setTimer(50, () => this.heartbeat());']],
  },
  'voters-hear-it-first': {
    of: 'closures.ts',
    killedBy: 'heartbeat-on-winning',
    bug: 'A new leader announces itself at once only to those who have voted for it.',
    edits: [
      [
        'beat();',
        [
          'for (const peer of peers.filter((each) => supporters.has(each))) {',
          "  environment.send(peer, { type: 'AppendEntries', term: persistent.currentTerm, leaderId: id, entries: [] });",
          '}',
          'pulse.restart();',
        ],
      ],
    ],
  },
  'every-late-vote-starts-heartbeats': {
    of: 'class-with-fields.ts',
    killedBy: 'heartbeat-interval',
    bug: 'Votes are still counted after the election is won, and each one starts heartbeats once more.',
    edits: [["if (this.state !== 'Candidate') break;", "if (this.state === 'Follower') break;"]],
  },
  'heartbeat-per-reply': {
    of: 'handler-table.js',
    killedBy: 'heartbeat-interval',
    bug: 'A leader answers every reply to a heartbeat with the next heartbeat.',
    edits: [
      [
        'Leader: { RequestVote: refuse, AppendEntries: follow },',
        [
          'Leader: {',
          '  RequestVote: refuse,',
          '  AppendEntries: follow,',
          '  AppendEntriesReply: (node, _reply, from) =>',
          "    node.env.send(from, { type: 'AppendEntries', term: node.currentTerm, leaderId: node.id, entries: [] }),",
          '},',
        ],
      ],
    ],
  },
  'heartbeats-10-ms-apart': {
    of: 'reducer.ts',
    killedBy: 'heartbeat-interval',
    bug: 'Heartbeats are 10 ms apart.',
    edits: [
      [
        "name === 'heartbeat' ? 50 : 150 + 150 * this.environment.random()",
        "name === 'heartbeat' ? 10 : 150 + 150 * this.environment.random()",
      ],
    ],
  },
  'heartbeats-100-ms-apart': {
    of: 'closures.ts',
    killedBy: 'heartbeat-interval',
    bug: 'Heartbeats are 100 ms apart.',
    edits: [['() => 50, beat', '() => 100, beat']],
  },
  'one-heartbeat-per-term': {
    of: 'roles.ts',
    killedBy: 'heartbeat-interval',
    bug: 'A leader sends heartbeats once, on winning, and never again.',
    edits: [['this.alarm(50);', '']],
  },
  'one-peer-at-a-time': {
    of: 'plain.js',
    killedBy: 'heartbeat-interval',
    bug: 'After the first round a leader sends a heartbeat to one peer every 50 ms, in turn.',
    edits: [
      ['#beat() {', '#beat(peers = this.#env.peers, turn = 0) {'],
      [
        ['for (const peer of this.#env.peers) {', "  this.#env.send(peer, { type: 'AppendEntries'"],
        ['for (const peer of peers) {', "  this.#env.send(peer, { type: 'AppendEntries'"],
      ],
      [
        "this.#again('heartbeat', 50, () => this.#beat());",
        [
          'const next = this.#env.peers.filter((_, index, { length }) => index === turn % length);',
          "this.#again('heartbeat', 50, () => this.#beat(next, turn + 1));",
        ],
      ],
    ],
  },
  'heartbeat-epoch-not-checked': {
    of: 'epochs.ts',
    killedBy: 'deposed-leader-silent',
    bug: 'A stale heartbeat timer does not look whether its epoch is over.',
    edits: [['if (epoch !== this.epoch) return;', '']],
  },
  'heartbeat-timer-left-running': {
    of: 'class-with-fields.ts',
    killedBy: 'deposed-leader-silent',
    bug: 'A leader that steps down does not stop its heartbeats.',
    edits: [['this.stopHeartbeats();', '']],
  },
  'heartbeats-of-a-past-term': {
    of: 'closures.ts',
    killedBy: 'deposed-leader-silent',
    bug: 'The heartbeats carry the term in which they were begun and outlive it.',
    edits: [
      ['function beat() {', ['let reign = 0;', '', 'function beat() {']],
      ['term: persistent.currentTerm, leaderId: id', 'term: reign, leaderId: id'],
      ['election.stop();', ['election.stop();', 'reign = persistent.currentTerm;']],
      ['pulse.stop();', ''],
    ],
  },
  'ticks-forget-the-role': {
    of: 'ticker.ts',
    killedBy: 'deposed-leader-silent',
    bug: 'The tick looks at the deadline of the next heartbeat, but not at the role; a deposed leader sends one more.',
    edits: [
      [
        ["if (this.state === 'Leader') {", '  if (now >= this.heartbeatAt) this.sendHeartbeats();', '  return;', '}'],
        [
          'if (now >= this.heartbeatAt) {',
          "  const leading = this.state === 'Leader';",
          '  this.sendHeartbeats();',
          '  if (!leading) this.heartbeatAt = Infinity;',
          '}',
          "if (this.state === 'Leader') return;",
        ],
      ],
    ],
  },
  'silent-peer-given-up': {
    of: 'leads-while-heard.ts',
    killedBy: 'heartbeat-interval',
    bug: 'A leader stops sending heartbeats to a peer that has been silent for five seconds.',
    edits: [
      [
        ['for (const peer of this.env.peers)', "  this.env.send(peer, { type: 'AppendEntries'"],
        [
          'for (const peer of this.env.peers.filter((one) => this.env.now() - this.heardAt.get(one)! < 5_000))',
          "  this.env.send(peer, { type: 'AppendEntries'",
        ],
      ],
    ],
  },
  'heartbeats-18-ms-apart': {
    of: 'closures.ts',
    killedBy: 'heartbeat-interval',
    bug: 'Heartbeats are 18 ms apart, which is more than the regular and the extra ones together.',
    edits: [['() => 50, beat', '() => 18, beat']],
  },
});
