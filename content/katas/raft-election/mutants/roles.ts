/** Mutants that take or give up a role without a reason. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'lone-node-leads-unelected': {
    of: 'class-with-fields.ts',
    killedBy: 'leader-stood-for-election',
    bug: 'A node without peers leads as soon as its time runs out, in the term that it is in.',
    edits: [
      [
        'this.currentTerm += 1;',
        ['if (this.environment.peers.length === 0) {', '  this.lead();', '  return;', '}', 'this.currentTerm += 1;'],
      ],
    ],
  },
  'candidate-gives-way-to-a-rival': {
    of: 'ticker.ts',
    killedBy: 'candidate-stands',
    bug: 'A candidate that sees another candidate of its term refuses it, and steps down itself.',
    edits: [
      [
        'if (rivalHasIt) return false;',
        ['if (rivalHasIt) {', "  if (this.state === 'Candidate') this.state = 'Follower';", '  return false;', '}'],
      ],
    ],
  },
  'candidate-waits-once-more': {
    of: 'plain.js',
    killedBy: 'candidate-stands',
    bug: 'A candidate whose time runs out becomes a follower and waits for another timeout before it tries again.',
    edits: [
      [
        '#campaign() {',
        [
          '#campaign() {',
          "  if (this.state === 'Candidate') {",
          "    this.state = 'Follower';",
          '    this.#waitForLeader();',
          '    return;',
          '  }',
        ],
      ],
    ],
  },
  'refused-candidate-steps-down': {
    of: 'closures.ts',
    killedBy: 'candidate-stands',
    bug: 'A candidate steps down as soon as one node refuses its vote.',
    edits: [
      [
        'if (counts) count(from);',
        [
          'if (counts) count(from);',
          "else if (role === 'Candidate' && reply.term === persistent.currentTerm) role = 'Follower';",
        ],
      ],
    ],
  },
  'leader-does-not-count-itself': {
    of: 'leads-while-heard.ts',
    killedBy: 'leader-leads-on',
    bug: 'A leader that checks whether it hears a majority does not count itself.',
    edits: [
      [
        'if (!this.isMajority(heard)) return this.becomeFollower();',
        [
          'const { length } = this.env.peers;',
          'if (length > 0 && heard * 2 < length + 1) return this.becomeFollower();',
        ],
      ],
    ],
  },
  'leader-gives-way-to-a-candidate': {
    of: 'roles.ts',
    killedBy: 'leader-leads-on',
    bug: 'A leader that is asked for its vote in its own term refuses it, and steps down for an election that is over.',
    edits: [
      [
        "this.environment.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });",
        [
          "if (current && this.state === 'Leader') this.become(new Follower(this));",
          "this.environment.send(from, { type: 'RequestVoteReply', term: this.currentTerm, voteGranted });",
        ],
      ],
    ],
  },
  'refused-leader-steps-down': {
    of: 'closures.ts',
    killedBy: 'leader-leads-on',
    bug: 'A leader steps down when a heartbeat is refused, even one of an earlier term whose refusal comes late.',
    edits: [
      [
        'AppendEntriesReply() {},',
        ['AppendEntriesReply(_, reply) {', '  if (!reply.success) follow(reply.term);', '},'],
      ],
    ],
  },
  'lonely-leader-stands-at-once': {
    of: 'leads-while-heard.ts',
    killedBy: 'leader-leads-on',
    bug: 'A leader that has lost its majority starts the next election without waiting.',
    edits: [['return this.becomeFollower();', 'return this.becomeCandidate();']],
  },
  'votes-counted-after-stepping-down': {
    of: 'plain.js',
    killedBy: 'leader-stood-for-election',
    bug: 'Votes that arrive after the candidate has stepped down for the leader of its term still count.',
    edits: [["this.state === 'Candidate'", "this.state !== 'Leader'"]],
  },
});
