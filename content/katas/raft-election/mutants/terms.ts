/** Mutants that lower their term, or ignore a higher one. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'any-other-term-adopted': {
    of: 'plain.js',
    killedBy: 'term-never-falls',
    bug: 'Any term that differs is adopted, an older one too.',
    edits: [
      ['message.term > this.currentTerm', 'message.term !== this.currentTerm'],
      ['if (term > this.currentTerm) {', 'if (term !== this.currentTerm) {'],
    ],
  },
  'beaten-candidate-takes-its-term-back': {
    of: 'ticker.ts',
    killedBy: 'term-never-falls',
    bug: 'A candidate that is refused goes back to the term that it had before.',
    edits: [
      [
        ['this.answers.set(from, message.voteGranted || this.answers.get(from) === true);', 'this.leadIfElected();'],
        [
          'this.answers.set(from, message.voteGranted || this.answers.get(from) === true);',
          'this.leadIfElected();',
          "if (!message.voteGranted && this.state === 'Candidate') {",
          '  this.currentTerm -= 1;',
          "  this.state = 'Follower';",
          '}',
        ],
      ],
    ],
  },
  'term-forgotten-at-restart': {
    of: 'roles.ts',
    killedBy: 'term-never-falls',
    bug: 'After a restart the vote and the log are read from the disk, but the term starts from 0.',
    edits: [
      ['currentTerm = 0, votedFor = null', 'votedFor = null'],
      ['this.currentTerm = currentTerm;', 'this.currentTerm = 0;'],
    ],
  },
  'term-in-sixteen-bits': {
    of: 'handler-table.js',
    killedBy: 'term-never-falls',
    bug: 'The term is kept in sixteen bits, and after 65,535 comes 0.',
    edits: [
      ['this.currentTerm = 0;', 'this.kept = new Uint16Array(1);'],
      [
        'start() {',
        [
          'get currentTerm() {',
          '  return this.kept[0];',
          '}',
          '',
          'set currentTerm(term) {',
          '  this.kept[0] = term;',
          '}',
          '',
          'start() {',
        ],
      ],
      ['currentTerm: term', 'currentTerm: this.currentTerm'],
    ],
  },
  'term-taken-from-the-log-at-restart': {
    of: 'epochs.ts',
    killedBy: 'term-never-falls',
    bug: 'At a restart the term is that of the last log entry, not the one that was saved.',
    edits: [
      [
        'this.saved = environment.disk.load() ?? { currentTerm: 0, votedFor: null, log: [] };',
        [
          'this.saved = environment.disk.load() ?? { currentTerm: 0, votedFor: null, log: [] };',
          'this.saved.currentTerm = this.saved.log.at(-1)?.term ?? 0;',
        ],
      ],
    ],
  },
  'candidate-ignores-terms-in-vote-replies': {
    of: 'closures.ts',
    killedBy: 'higher-term-adopted',
    bug: 'A candidate does not look at the term of a refusal.',
    edits: [
      [
        'message.term > persistent.currentTerm',
        "message.term > persistent.currentTerm && message.type !== 'RequestVoteReply'",
      ],
    ],
  },
  'candidate-stays-candidate': {
    of: 'roles.ts',
    killedBy: 'higher-term-adopted',
    bug: 'A candidate adopts a higher term, but stays a candidate in it.',
    edits: [["this.role.name !== 'Follower'", "this.role.name === 'Leader'"]],
  },
  'leader-ignores-candidates': {
    of: 'ticker.ts',
    killedBy: 'higher-term-adopted',
    bug: 'A leader refuses a RequestVote of a higher term without adopting it, to stay the leader.',
    edits: [
      [
        'this.adopt(message.term);',
        "if (message.type !== 'RequestVote' || this.state !== 'Leader') this.adopt(message.term);",
      ],
    ],
  },
  'leader-ignores-terms-in-heartbeat-replies': {
    of: 'class-with-fields.ts',
    killedBy: 'higher-term-adopted',
    bug: 'A leader does not look at the term in the answer to its heartbeat.',
    edits: [
      ['message.term > this.currentTerm', "message.term > this.currentTerm && message.type !== 'AppendEntriesReply'"],
    ],
  },
  'refused-request-changes-no-term': {
    of: 'plain.js',
    killedBy: 'higher-term-adopted',
    bug: 'A RequestVote of a higher term from a candidate with a worse log is refused without adopting its term.',
    edits: [
      [
        'if (message.term > this.currentTerm) this.#follow(message.term);',
        [
          'const [myTerm, myIndex] = this.#lastEntry();',
          'const worse =',
          "  message.type === 'RequestVote' &&",
          '  (message.lastLogTerm < myTerm || (message.lastLogTerm === myTerm && message.lastLogIndex < myIndex));',
          'if (message.term > this.currentTerm && !worse) this.#follow(message.term);',
        ],
      ],
    ],
  },
  'vote-kept-in-a-new-term': {
    of: 'reducer.ts',
    killedBy: 'higher-term-adopted',
    bug: 'A higher term is adopted without clearing the vote of the old one.',
    edits: [['currentTerm: term, votedFor: null', 'currentTerm: term']],
  },
  'refused-stale-request-takes-the-vote': {
    of: 'epochs.ts',
    killedBy: 'older-term-refused',
    bug: 'A request of an older term is refused, but uses up the vote of the current one.',
    edits: [
      [
        "if (message.type === 'RequestVote') {",
        [
          "if (message.type === 'RequestVote') {",
          '  if (stale && this.votedFor === null) this.write({ votedFor: message.candidateId });',
        ],
      ],
    ],
  },
  'stale-heartbeat-answered-with-success': {
    of: 'plain.js',
    killedBy: 'older-term-refused',
    bug: 'A heartbeat of an older term changes nothing, but is answered with success.',
    edits: [['success: false', 'success: true']],
  },
  'stale-heartbeat-ends-candidacy': {
    of: 'handler-table.js',
    killedBy: 'older-term-refused',
    bug: 'A heartbeat of an older term is refused, but makes a candidate step down all the same.',
    edits: [
      [
        "AppendEntries: () => ({ type: 'AppendEntriesReply', success: false }),",
        [
          'AppendEntries: (node) => {',
          "  if (node.state === 'Candidate') node.state = 'Follower';",
          "  return { type: 'AppendEntriesReply', success: false };",
          '},',
        ],
      ],
    ],
  },
  'stale-leader-followed': {
    of: 'closures.ts',
    killedBy: 'older-term-refused',
    bug: 'A heartbeat of an older term is obeyed and answered with success.',
    edits: [['heartbeat.term === persistent.currentTerm', 'heartbeat.term <= persistent.currentTerm']],
  },
  'stale-request-granted': {
    of: 'class-with-fields.ts',
    killedBy: 'older-term-refused',
    bug: 'A free vote is given to a request of an older term.',
    edits: [['if (request.term < this.currentTerm) return false;', '']],
  },
  'candidate-ignores-the-leader-of-its-term': {
    of: 'epochs.ts',
    killedBy: 'candidate-yields-to-leader',
    bug: 'A candidate answers the heartbeat of the leader of its own term, and goes on as a candidate.',
    edits: [['if (!stale) {', "if (!stale && this.state !== 'Candidate') {"]],
  },
  'candidate-waits-as-candidate': {
    of: 'handler-table.js',
    killedBy: 'candidate-yields-to-leader',
    bug: 'A candidate resets its timer on the heartbeat of its own term, but does not become a follower.',
    edits: [["node.state = 'Follower';", "if (node.state !== 'Candidate') node.state = 'Follower';"]],
  },
  'disk-wiped-before-it-is-rewritten': {
    of: 'class-with-fields.ts',
    killedBy: 'term-never-falls',
    bug: 'A starting node formats its disk, and then writes back what it had loaded.',
    edits: [
      [
        'this.log = saved?.log ?? [];',
        [
          'this.log = saved?.log ?? [];',
          'environment.disk.save({ currentTerm: 0, votedFor: null, log: this.log });',
          'this.save();',
        ],
      ],
    ],
  },
});
