/** Mutants that count votes wrongly. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'duplicate-votes-counted': {
    of: 'handler-table.js',
    killedBy: 'leader-has-majority',
    bug: 'A vote that arrives twice is counted twice.',
    edits: [['!reply.voteGranted || node.votes.includes(from)', '!reply.voteGranted']],
  },
  'first-vote-wins': {
    of: 'roles.ts',
    killedBy: 'leader-has-majority',
    bug: 'The first vote from somebody else makes a leader, however large the cluster.',
    edits: [['this.votes.size * 2 > this.node.clusterSize', 'this.votes.size > 1 || this.node.clusterSize === 1']],
  },
  'half-is-enough': {
    of: 'class-with-fields.ts',
    killedBy: 'leader-has-majority',
    bug: 'Half of the cluster, rounded down, is taken for a majority.',
    edits: [['Math.floor(clusterSize / 2) + 1', 'Math.floor(clusterSize / 2)']],
  },
  'half-of-an-even-cluster': {
    of: 'closures.ts',
    killedBy: 'leader-has-majority',
    bug: 'The majority is rounded up instead of one more than half: wrong in even clusters only.',
    edits: [['Math.floor((peers.length + 1) / 2) + 1', 'Math.ceil((peers.length + 1) / 2)']],
  },
  'own-vote-counted-twice': {
    of: 'plain.js',
    killedBy: 'leader-has-majority',
    bug: 'The own vote is in the set and added to the count once more.',
    edits: [['Object.keys(this.#votes).length * 2', '(1 + Object.keys(this.#votes).length) * 2']],
  },
  'refusals-counted': {
    of: 'ticker.ts',
    killedBy: 'leader-has-majority',
    bug: 'Every answer counts as a vote, refusals too.',
    edits: [['[...this.answers.values()].filter((answer) => answer).length', 'this.answers.size']],
  },
  'votes-kept-after-yielding': {
    of: 'plain.js',
    killedBy: 'leader-has-majority',
    bug: 'A retry and a higher term clear the votes, but yielding to the leader of the same term does not.',
    edits: [
      ['#campaign() {', "#campaign() { if (this.state === 'Candidate') this.#votes = {};"],
      ['this.#votes = { [this.id]: true };', 'this.#votes[this.id] = true;'],
      ['this.currentTerm = term;', ['this.currentTerm = term;', 'this.#votes = {};']],
    ],
  },
  'votes-kept-across-candidacies': {
    of: 'epochs.ts',
    killedBy: 'leader-has-majority',
    bug: 'The votes of the previous candidacy are still in the set when the next one begins.',
    edits: [['this.votes.clear();', '']],
  },
  'votes-of-older-terms-counted': {
    of: 'reducer.ts',
    killedBy: 'leader-has-majority',
    bug: 'A vote of an earlier candidacy is counted in the present one.',
    edits: [['message.term !== term || !message.voteGranted', '!message.voteGranted']],
  },
  'last-answer-counts': {
    of: 'ticker.ts',
    killedBy: 'won-election-taken',
    bug: "Of a voter's answers the last one counts. One that refuses a request of an earlier term comes in the present term, and may come last.",
    edits: [['message.voteGranted || this.answers.get(from) === true', 'message.voteGranted']],
  },
  'leads-from-the-next-tick': {
    of: 'ticker.ts',
    killedBy: 'won-election-taken',
    bug: 'A candidate with a majority takes office at the next tick, not in the event that elects it.',
    edits: [
      [
        "if (this.state === 'Candidate' && now >= this.askAgainAt) this.askForVotes();",
        [
          "if (this.state === 'Candidate') this.leadIfElected();",
          "if (this.state === 'Candidate' && now >= this.askAgainAt) this.askForVotes();",
        ],
      ],
      [
        ['this.answers.set(from, message.voteGranted || this.answers.get(from) === true);', 'this.leadIfElected();'],
        'this.answers.set(from, message.voteGranted || this.answers.get(from) === true);',
      ],
    ],
  },
  'majority-and-one-more': {
    of: 'closures.ts',
    killedBy: 'won-election-taken',
    bug: 'A majority of an odd cluster is taken to be one more than it is.',
    edits: [
      ['Math.floor((peers.length + 1) / 2)', 'Math.ceil((peers.length + 1) / 2)'],
      ['supporters.size < majority', 'supporters.size < Math.min(majority, peers.length + 1)'],
    ],
  },
  'own-vote-not-counted': {
    of: 'epochs.ts',
    killedBy: 'won-election-taken',
    bug: 'A candidate does not count its own vote.',
    edits: [['this.count(this.id);', '']],
  },
  'single-node-never-leads': {
    of: 'class-with-fields.ts',
    killedBy: 'won-election-taken',
    bug: 'The majority is only looked at when a reply arrives; a node alone never gets one.',
    edits: [[['if (this.hasMajority()) {', '  this.lead();', '  return;', '}'], '']],
  },
  'waits-for-every-vote': {
    of: 'roles.ts',
    killedBy: 'won-election-taken',
    bug: 'A candidate waits for the vote of every node.',
    edits: [['this.votes.size * 2 > this.node.clusterSize', 'this.votes.size === this.node.clusterSize']],
  },
});
