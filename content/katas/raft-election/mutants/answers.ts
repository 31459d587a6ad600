/** Mutants that answer a request wrongly, or not at all. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'grant-sent-twice': {
    of: 'closures.ts',
    killedBy: 'every-request-answered',
    bug: 'A granted vote is answered twice.',
    edits: [
      [
        'remember({ votedFor: request.candidateId });',
        [
          'remember({ votedFor: request.candidateId });',
          "environment.send(from, { type: 'RequestVoteReply', term: persistent.currentTerm, voteGranted });",
        ],
      ],
    ],
  },
  'heartbeats-answered-later': {
    of: 'epochs.ts',
    killedBy: 'every-request-answered',
    bug: 'A heartbeat is answered from a timer, 1 ms later.',
    edits: [
      [
        "this.environment.send(from, { type: 'AppendEntriesReply', term, success: !stale });",
        [
          'this.environment.setTimer(1, () => {',
          "  this.environment.send(from, { type: 'AppendEntriesReply', term, success: !stale });",
          '});',
        ],
      ],
    ],
  },
  'leader-answers-no-requests': {
    of: 'handler-table.js',
    killedBy: 'every-request-answered',
    bug: 'A leader does not answer a RequestVote of its own term.',
    edits: [['Leader: { RequestVote: refuse, AppendEntries: follow },', 'Leader: { AppendEntries: follow },']],
  },
  'refusal-not-sent': {
    of: 'class-with-fields.ts',
    killedBy: 'every-request-answered',
    bug: 'A refused RequestVote is not answered.',
    edits: [
      [
        "this.environment.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });",
        "if (voteGranted) this.environment.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });",
      ],
    ],
  },
  'stale-heartbeat-not-answered': {
    of: 'plain.js',
    killedBy: 'every-request-answered',
    bug: 'A heartbeat of an older term is dropped without an answer.',
    edits: [["this.#env.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, success: false });", '']],
  },
  'stale-request-not-answered': {
    of: 'reducer.ts',
    killedBy: 'every-request-answered',
    bug: 'A RequestVote of an older term is dropped without an answer.',
    edits: [["case 'RequestVote': {", ["case 'RequestVote': {", '  if (message.term < term) return [state, []];']]],
  },
  'heartbeat-never-succeeds': {
    of: 'plain.js',
    killedBy: 'reply-carries-current-term',
    bug: 'A heartbeat of the current term is obeyed, but answered without success, as it has no entries.',
    edits: [['success: true', 'success: false']],
  },
  'heartbeat-reply-echoes-the-term': {
    of: 'epochs.ts',
    killedBy: 'reply-carries-current-term',
    bug: 'The answer to a heartbeat carries the term of the heartbeat, also when that is an older one.',
    edits: [['term, success: !stale', 'term: message.term, success: !stale']],
  },
  'reply-carries-the-term-before-the-update': {
    of: 'ticker.ts',
    killedBy: 'reply-carries-current-term',
    bug: 'The answer carries the term that the node had before it adopted that of the request.',
    edits: [
      ['this.adopt(message.term);', ['const term = this.currentTerm;', 'this.adopt(message.term);']],
      [
        ['voteGranted: this.tryToVote(message),', 'term: this.currentTerm,'],
        ['voteGranted: this.tryToVote(message),', 'term,'],
      ],
      [
        ['success: this.tryToFollow(message),', 'term: this.currentTerm,'],
        ['success: this.tryToFollow(message),', 'term,'],
      ],
    ],
  },
  'vote-reply-echoes-the-term': {
    of: 'class-with-fields.ts',
    killedBy: 'reply-carries-current-term',
    bug: 'The answer to a RequestVote carries the term of the request.',
    edits: [['term: this.currentTerm, voteGranted', 'term: message.term, voteGranted']],
  },
  'heartbeat-carries-the-log': {
    of: 'class-with-fields.ts',
    killedBy: 'messages-well-formed',
    bug: 'A heartbeat carries the whole log.',
    edits: [
      [
        "{ type: 'AppendEntries', term: this.currentTerm, leaderId: this.id, entries: [] }",
        [
          '{',
          "  type: 'AppendEntries',",
          '  term: this.currentTerm,',
          '  leaderId: this.id,',
          '  entries: this.log,',
          '}',
        ],
      ],
    ],
  },
  'position-sent-instead-of-the-id': {
    of: 'ticker.ts',
    killedBy: 'messages-well-formed',
    bug: 'Ids are taken to be 0 … n − 1: a heartbeat carries the position of the leader among them.',
    edits: [
      [
        'this.heartbeatAt = this.env.now() + HEARTBEAT_MS;',
        [
          'this.heartbeatAt = this.env.now() + HEARTBEAT_MS;',
          'const position = this.env.peers.filter((peer) => peer < this.id).length;',
        ],
      ],
      ['leaderId: this.id', 'leaderId: position'],
    ],
  },
});
