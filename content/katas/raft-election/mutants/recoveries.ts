/** Mutants that count a fault, and never forget the count. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

const of = 'class-with-fields.ts';

const keeping = (...fields: string[]): Edit => ['private votes =', [...fields, 'private votes =']];
const onMessage = (...lines: string[]): Edit => [
  'if (message.term > this.currentTerm)',
  [...lines, 'if (message.term > this.currentTerm)'],
];
const strikes = 'private strikes = 0;';
const counting = (condition: string): Edit[] => [keeping(strikes), onMessage(`if (${condition}) this.strikes++;`)];

const beatsSlowly: Edit = ['setTimer(50,', 'setTimer(this.strikes >= 10 ? 100 : 50,'];
const refusesVotes: Edit = [
  'return this.isUpToDate(request);',
  'return this.strikes < 10 && this.isUpToDate(request);',
];
const waitsLonger: Edit = ['const delay = 150 +', 'const delay = (this.strikes >= 10 ? 350 : 150) +'];

export default mutants({
  'backs-off-after-ten-depositions': {
    of,
    killedBy: 'election-not-late',
    bug: 'A node that other leaders have deposed ten times waits longer for good.',
    edits: [
      ...counting("this.state === 'Leader' && message.type === 'AppendEntries' && message.term > this.currentTerm"),
      waitsLonger,
    ],
  },
  'lost-elections-slow-its-heartbeats': {
    of,
    killedBy: 'heartbeat-interval',
    bug: 'After ten lost elections a node spares the network, even once it has won.',
    edits: [
      keeping(strikes),
      ['this.currentTerm += 1;', ["if (this.state === 'Candidate') this.strikes++;", 'this.currentTerm += 1;']],
      beatsSlowly,
    ],
  },
  'stops-voting-after-ten-split-votes': {
    of,
    killedBy: 'vote-granted-when-free',
    bug: 'A node that has met rivals in ten terms never votes for another node again.',
    edits: [
      keeping('private splitTerms = new Set<number>();'),
      onMessage(
        "if (this.state === 'Candidate' && message.type === 'RequestVote' && message.term === this.currentTerm)",
        '  this.splitTerms.add(message.term);',
      ),
      ['return this.isUpToDate(request);', 'return this.splitTerms.size < 10 && this.isUpToDate(request);'],
    ],
  },
  'duplicate-requests-use-up-its-votes': {
    of,
    killedBy: 'vote-granted-when-free',
    bug: 'A limit on repeated requests is never reset, so the node ends up refusing new ones.',
    edits: [
      ...counting("message.type === 'RequestVote' && message.term === this.currentTerm && this.votedFor === from"),
      refusesVotes,
    ],
  },
  'late-votes-raise-its-timeout': {
    of,
    killedBy: 'election-not-late',
    bug: 'After ten late votes a node takes the network for slow, and never changes its mind.',
    edits: [
      ...counting("message.type === 'RequestVoteReply' && message.voteGranted && message.term < this.currentTerm"),
      waitsLonger,
    ],
  },
  'flapping-peer-given-up': {
    of,
    killedBy: 'heartbeat-interval',
    bug: 'A leader stops sending to a peer that has come back from six silences.',
    edits: [
      keeping('private missed: Record<number, number> = {};', 'private returns: Record<number, number> = {};'),
      onMessage(
        'if (this.missed[from] > 5) this.returns[from] = (this.returns[from] ?? 0) + 1;',
        'this.missed[from] = 0;',
      ),
      [
        "this.environment.send(peer, { type: 'AppendEntries'",
        [
          'if (this.returns[peer] >= 6) continue;',
          'this.missed[peer] = (this.missed[peer] ?? 0) + 1;',
          "this.environment.send(peer, { type: 'AppendEntries'",
        ],
      ],
    ],
  },
  'pauses-slow-its-heartbeats': {
    of,
    killedBy: 'heartbeat-interval',
    bug: 'A leader whose timer has been late ten times halves its heartbeats for good.',
    edits: [
      keeping(strikes),
      ['this.heartbeatTimer = this.env', ['const since = this.environment.now();', 'this.heartbeatTimer = this.env']],
      [
        '() => this.heartbeat());',
        ['() => {', '  if (this.environment.now() - since > 150) this.strikes++;', '  this.heartbeat();', '});'],
      ],
      beatsSlowly,
    ],
  },
  'backs-off-after-fifty-depositions': {
    of,
    killedBy: 'election-not-late',
    bug: 'A node that has been deposed fifty times waits longer for good.',
    edits: [
      ...counting("this.state === 'Leader' && message.term > this.currentTerm"),
      ['const delay = 150 +', 'const delay = (this.strikes >= 50 ? 350 : 150) +'],
    ],
  },
  'backs-off-while-replies-overtake-it': {
    of,
    killedBy: 'election-not-late',
    bug: 'A node waits longer once replies with higher terms have ended ten candidacies since its last win.',
    edits: [
      ...counting(
        "this.state === 'Candidate' && message.type === 'RequestVoteReply' && message.term > this.currentTerm",
      ),
      ["this.state = 'Leader';", ["this.state = 'Leader';", 'this.strikes = 0;']],
      waitsLonger,
    ],
  },
  'back-off-sticks-at-its-cap': {
    of,
    killedBy: 'election-timeout-drawn-anew',
    bug: 'Each election adds 10 ms to the timeout, up to 300 ms, until nothing is left to chance.',
    edits: [
      keeping(strikes),
      ['this.currentTerm += 1;', ['this.strikes++;', 'this.currentTerm += 1;']],
      ['setTimer(delay,', 'setTimer(Math.min(300, delay + 10 * this.strikes),'],
    ],
  },
  'steps-down-after-two-long-silences': {
    of: 'leads-while-heard.ts',
    killedBy: 'leader-leads-on',
    bug: 'A leader steps down once two peers have been silent for five seconds, even in a cluster of five.',
    edits: [
      ['= 300', '= 5_000'],
      ['!this.isMajority(heard)', 'this.env.peers.length - heard >= 2'],
    ],
  },
});
