/** Mutants that give or keep votes wrongly. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'candidate-yields-to-lower-id': {
    of: 'plain.js',
    killedBy: 'one-vote-per-term',
    bug: 'To break ties, a candidate gives its vote of this term to a candidate with a lower id.',
    edits: [
      [
        'if (term === this.currentTerm && [null, candidateId].includes(this.votedFor)) {',
        [
          'if (',
          '  term === this.currentTerm &&',
          "  ([null, candidateId].includes(this.votedFor) || (this.state === 'Candidate' && candidateId < this.id))",
          ') {',
        ],
      ],
    ],
  },
  'candidates-vote-again': {
    of: 'handler-table.js',
    killedBy: 'one-vote-per-term',
    bug: 'Only followers check whether the vote is free; a candidate gives its vote away a second time.',
    edits: [
      ['node.votedFor !== null', "node.state === 'Follower' && node.votedFor !== null"],
      [
        '{ RequestVote: refuse, AppendEntries: follow, RequestVoteReply: count }',
        '{ RequestVote: vote, AppendEntries: follow, RequestVoteReply: count }',
      ],
    ],
  },
  'changes-its-mind-for-a-better-log': {
    of: 'closures.ts',
    killedBy: 'one-vote-per-term',
    bug: 'A candidate with a strictly better log gets the vote although it was given away already.',
    edits: [
      [
        'const voteGranted = current && free && upToDate;',
        [
          'const better =',
          '  request.lastLogTerm > lastLogTerm ||',
          '  (request.lastLogTerm === lastLogTerm && request.lastLogIndex > lastLogIndex);',
          'const voteGranted = current && (better || (free && upToDate));',
        ],
      ],
    ],
  },
  'vote-for-node-zero-forgotten': {
    of: 'ticker.ts',
    killedBy: 'one-vote-per-term',
    bug: 'A vote for the node with id 0 looks like no vote, as 0 is falsy.',
    edits: [
      ['this.votedFor !== null', '!!this.votedFor'],
      ['if (this.votedFor === null) {', 'if (!this.votedFor) {'],
    ],
  },
  'votes-for-everyone': {
    of: 'class-with-fields.ts',
    killedBy: 'one-vote-per-term',
    bug: 'A vote in a term does not keep the node from voting for somebody else in it.',
    edits: [['if (this.votedFor !== null && this.votedFor !== request.candidateId) return false;', '']],
  },
  'candidate-returns-its-vote': {
    of: 'closures.ts',
    killedBy: 'vote-kept-within-term',
    bug: 'A candidate that steps down within its term becomes free to vote again.',
    edits: [
      ["role = 'Follower';", ["const wasCandidate = role === 'Candidate';", "role = 'Follower';"]],
      ['if (!wasLeader) return;', ['else if (wasCandidate) remember({ votedFor: null });', 'if (!wasLeader) return;']],
    ],
  },
  'heartbeat-clears-the-vote': {
    of: 'reducer.ts',
    killedBy: 'vote-kept-within-term',
    bug: 'Every heartbeat of the current term clears the vote.',
    edits: [
      ["...state, role: { kind: 'Follower' }", "...state, votedFor: null, role: { kind: 'Follower' }"],
      ["[set('election'), reply]", "[save, set('election'), reply]"],
    ],
  },
  'refused-candidate-clears-its-vote': {
    of: 'plain.js',
    killedBy: 'vote-kept-within-term',
    bug: 'A candidate that is refused gives up and takes its vote back, within the same term.',
    edits: [
      [
        '#onVote(from, { term, voteGranted }) {',
        [
          '#onVote(from, { term, voteGranted }) {',
          "  if (this.state === 'Candidate' && term === this.currentTerm && !voteGranted) {",
          "    this.state = 'Follower';",
          '    this.votedFor = null;',
          '    this.#persist();',
          '  }',
        ],
      ],
    ],
  },
  'vote-for-node-zero-lost-at-restart': {
    of: 'roles.ts',
    killedBy: 'vote-kept-within-term',
    bug: 'A vote for the node with id 0 is dropped when it is read from the disk, as 0 is falsy.',
    edits: [['this.votedFor = votedFor;', 'this.votedFor = votedFor || null;']],
  },
  'vote-forgotten-at-restart': {
    of: 'class-with-fields.ts',
    killedBy: 'vote-kept-within-term',
    bug: 'The term is read from the disk, the vote is not.',
    edits: [['saved?.votedFor ?? null', 'null']],
  },
  'winner-clears-its-vote': {
    of: 'epochs.ts',
    killedBy: 'vote-kept-within-term',
    bug: 'The vote is cleared on winning, as if the term were over with the election.',
    edits: [["this.state = 'Leader';", ["this.state = 'Leader';", 'this.write({ votedFor: null });']]],
  },
  'old-vote-saved-with-the-new-term': {
    of: 'ticker.ts',
    killedBy: 'saved-vote-is-of-saved-term',
    bug: 'A new term is saved before the vote is freed, and so with the vote of the term before.',
    edits: [
      [
        ['this.votedFor = null;', 'this.save();'],
        ['this.save();', 'this.votedFor = null;'],
      ],
    ],
  },
  'either-term-or-index': {
    of: 'roles.ts',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'A log that is as good in one of the two, last term or last index, is taken for up to date.',
    edits: [
      ['if (request.lastLogTerm > this.lastLogTerm) return true;', ''],
      [
        'request.lastLogTerm === this.lastLogTerm && request.lastLogIndex >= this.log.length',
        'request.lastLogTerm >= this.lastLogTerm || request.lastLogIndex >= this.log.length',
      ],
    ],
  },
  'last-terms-only': {
    of: 'plain.js',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'Only the last terms are compared: a shorter log of the same last term gets the vote.',
    edits: [
      ['[myTerm, myIndex]', '[myTerm]'],
      ['lastLogTerm > myTerm || (lastLogTerm === myTerm && lastLogIndex >= myIndex)', 'lastLogTerm >= myTerm'],
    ],
  },
  'logs-not-compared': {
    of: 'closures.ts',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'The vote is given without a look at the logs.',
    edits: [
      [
        [
          'const upToDate =',
          '  request.lastLogTerm > lastLogTerm ||',
          '  (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= lastLogIndex);',
        ],
        '',
      ],
      ['current && free && upToDate', 'current && free'],
    ],
  },
  'longer-log-wins': {
    of: 'class-with-fields.ts',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'Only the lengths of the logs are compared, not their last terms.',
    edits: [['if (request.lastLogTerm !== this.lastLogTerm()) return request.lastLogTerm > this.lastLogTerm();', '']],
  },
  'terms-compared-with-the-request': {
    of: 'epochs.ts',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'The own last log term is compared with the term of the request instead of the last log term in it.',
    edits: [
      [
        'const voteGranted = !stale && this.mayVoteFor(message.candidateId) && !this.isAheadOf(message);',
        [
          'const voteGranted =',
          '  !stale &&',
          '  this.mayVoteFor(message.candidateId) &&',
          '  !this.isAheadOf({ lastLogTerm: message.term, lastLogIndex: message.lastLogIndex });',
        ],
      ],
    ],
  },
  'both-term-and-index-needed': {
    of: 'class-with-fields.ts',
    killedBy: 'vote-granted-when-free',
    bug: 'A higher last term does not make up for a shorter log.',
    edits: [
      [
        [
          'if (request.lastLogTerm !== this.lastLogTerm()) return request.lastLogTerm > this.lastLogTerm();',
          'return request.lastLogIndex >= this.log.length;',
        ],
        'return request.lastLogTerm >= this.lastLogTerm() && request.lastLogIndex >= this.log.length;',
      ],
    ],
  },
  'deposed-node-refuses': {
    of: 'plain.js',
    killedBy: 'vote-granted-when-free',
    bug: 'A candidate or leader that a request has just deposed refuses the vote in that same event.',
    edits: [
      ['receive(from, message) {', ['receive(from, message) {', "  this.wasFollower = this.state === 'Follower';"]],
      [
        'if (term === this.currentTerm && [null, candidateId].includes(this.votedFor)) {',
        'if (this.wasFollower && term === this.currentTerm && [null, candidateId].includes(this.votedFor)) {',
      ],
    ],
  },
  'equal-logs-refused': {
    of: 'handler-table.js',
    killedBy: 'vote-granted-when-free',
    bug: 'A candidate whose log is just as good is refused.',
    edits: [['theirs.lastLogIndex < mine.lastLogIndex', 'theirs.lastLogIndex <= mine.lastLogIndex']],
  },
  'loyal-to-a-live-leader': {
    of: 'ticker.ts',
    killedBy: 'vote-granted-when-free',
    bug: 'A node that has heard from a leader within 150 ms adopts the higher term, but refuses the vote.',
    edits: [
      ['private askAgainAt = Infinity;', ['private askAgainAt = Infinity;', 'private heardAt = -Infinity;']],
      [
        'if (rivalHasIt) return false;',
        ['if (rivalHasIt) return false;', 'if (this.env.now() - this.heardAt < 150) return false;'],
      ],
      [
        ["this.state = 'Follower';", 'this.postponeElection();'],
        ['this.heardAt = this.env.now();', "this.state = 'Follower';", 'this.postponeElection();'],
      ],
    ],
  },
  'repeated-request-refused': {
    of: 'reducer.ts',
    killedBy: 'vote-granted-when-free',
    bug: 'A candidate that asks once more after it was granted the vote is refused.',
    edits: [['state.votedFor === null || state.votedFor === message.candidateId', 'state.votedFor === null']],
  },
  'vote-cleared-in-a-save-of-its-own': {
    of: 'class-with-fields.ts',
    killedBy: 'vote-kept-within-term',
    bug: 'A higher term is adopted in two saves: first the cleared vote, then the term.',
    edits: [['this.currentTerm = term;', ['this.votedFor = null;', 'this.save();', 'this.currentTerm = term;']]],
  },
  'own-vote-saved-before-the-term': {
    of: 'class-with-fields.ts',
    killedBy: 'vote-kept-within-term',
    bug: 'A candidate saves its vote for itself under the old term, and then the new term.',
    edits: [['this.currentTerm += 1;', ['this.votedFor = this.id;', 'this.save();', 'this.currentTerm += 1;']]],
  },
  'term-saved-before-the-vote-is-cleared': {
    of: 'class-with-fields.ts',
    killedBy: 'saved-vote-is-of-saved-term',
    bug: 'A higher term is adopted in two saves: first the term, then the cleared vote.',
    edits: [['this.currentTerm = term;', ['this.currentTerm = term;', 'this.save();']]],
  },
});
