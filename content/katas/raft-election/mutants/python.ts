/**
 * Mutants with mistakes that are typical of Python. Each node has its own module instance, so a default or a class
 * attribute is shared only within one node: between its elections. `npm test` judges the first.
 */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'vote-for-zero-is-falsy': {
    of: 'figure-two.py',
    killedBy: 'one-vote-per-term',
    bug: 'A vote for node 0 is falsy, and so counts as no vote.',
    edits: [['if self.voted_for is not None and', 'if self.voted_for and']],
  },
  'votes-in-a-class-attribute': {
    of: 'role-classes.py',
    killedBy: 'leader-has-majority',
    bug: 'The votes are a class attribute, so all of a node’s candidacies share them.',
    edits: [
      [
        ['def __init__(self, node: Node) -> None:', '    super().__init__(node)', '    self.votes: set[int] = set()'],
        'votes: set[int] = set()',
      ],
    ],
  },
  'timeout-in-a-default-argument': {
    of: 'deadlines.py',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'The timeout is a default argument, which Python draws only once.',
    edits: [
      ['def postpone_election(self)', 'def postpone_election(self, timeout: float = random.uniform(150, 300))'],
      ['self.env.now() + random.uniform(150, 300)', 'self.env.now() + timeout'],
    ],
  },
  'votes-in-a-mutable-default': {
    of: 'role-classes.py',
    killedBy: 'leader-has-majority',
    bug: 'The votes are a mutable default, so each election starts with those of the last.',
    edits: [
      [
        ['def __init__(self, node: Node) -> None:', '    super().__init__(node)', '    self.votes: set[int] = set()'],
        [
          'def __init__(self, node: Node, votes: set[int] = set()) -> None:',
          '    super().__init__(node)',
          '    self.votes = votes',
        ],
      ],
    ],
  },
  'closures-bind-the-last-peer': {
    of: 'role-classes.py',
    killedBy: 'heartbeat-on-winning',
    bug: 'Closures made in a loop all see its last peer, so only that one gets heartbeats.',
    edits: [
      [
        ['for peer in node.env.peers:', '    node.env.send(peer, raft.AppendEntries(node.current_term, node.id))'],
        [
          'heartbeat = raft.AppendEntries(node.current_term, node.id)',
          'for send in [lambda: node.env.send(peer, heartbeat) for peer in node.env.peers]:',
          '    send()',
        ],
      ],
    ],
  },
  'role-compared-with-is': {
    of: 'deadlines.py',
    killedBy: 'won-election-taken',
    bug: 'A member of a StrEnum equals its string but is another object, so no vote is counted.',
    edits: [['self.state is Role.CANDIDATE', 'self.state is "Candidate"']],
  },
  'terms-compared-with-is': {
    of: 'figure-two.py',
    killedBy: 'won-election-taken',
    bug: 'Equal terms need not be the same object, so no vote is counted.',
    edits: [['"Candidate" and message.term ==', '"Candidate" and message.term is']],
  },
  'ids-compared-with-is': {
    of: 'figure-two.py',
    killedBy: 'vote-granted-when-free',
    bug: 'Equal ids need not be the same object, so a candidate that asks again is refused.',
    edits: [['self.voted_for != request', 'self.voted_for is not request']],
  },
  'callback-never-calls': {
    of: 'figure-two.py',
    killedBy: 'heartbeat-interval',
    bug: 'The timer’s lambda returns the method instead of calling it.',
    edits: [['set_timer(50, self.heartbeat)', 'set_timer(50, lambda: self.heartbeat)']],
  },
  'save-named-but-not-called': {
    of: 'figure-two.py',
    killedBy: 'durable-before-send',
    bug: 'A voter names `save` without calling it.',
    edits: [
      [
        ['self.voted_for = message.candidate_id', 'self.save()'],
        ['self.voted_for = message.candidate_id', 'self.save'],
      ],
    ],
  },
  'bound-method-is-truthy': {
    of: 'figure-two.py',
    killedBy: 'leader-has-majority',
    bug: 'A method that is not called is always true, so the first vote wins.',
    edits: [
      [
        ['self.votes.add(sender)', 'if self.has_majority():'],
        ['self.votes.add(sender)', 'if self.has_majority:'],
      ],
    ],
  },
  'majority-by-true-division': {
    of: 'figure-two.py',
    killedBy: 'won-election-taken',
    bug: 'With `/` for `//`, three nodes need two and a half votes.',
    edits: [['cluster_size // 2', 'cluster_size / 2']],
  },
  'majority-rounded-to-even': {
    of: 'figure-two.py',
    killedBy: 'leader-has-majority',
    bug: '`round` takes a half to the even neighbour, so five nodes need two votes.',
    edits: [['cluster_size // 2 + 1', 'cluster_size // 2 + 1 if cluster_size % 2 == 0 else round(cluster_size / 2)']],
  },
  'old-state-is-an-alias': {
    of: 'deadlines.py',
    killedBy: 'durable-before-send',
    bug: 'The state is saved only if it differs from the old one, which is the same object.',
    edits: [
      [
        ['self.stable = Persistent(term, vote, self.log)', 'self.env.disk.save(self.stable)'],
        [
          'before = self.stable',
          'self.stable.current_term, self.stable.voted_for = term, vote',
          'if self.stable != before:',
          '    self.env.disk.save(self.stable)',
        ],
      ],
    ],
  },
  'saved-vote-or-none': {
    of: 'figure-two.py',
    killedBy: 'vote-kept-within-term',
    bug: '`or None` drops a saved vote for node 0.',
    edits: [['= saved.voted_for', '= saved.voted_for or None']],
  },
  'pattern-in-the-wrong-order': {
    of: 'deadlines.py',
    killedBy: 'vote-needs-up-to-date-log',
    bug: 'A positional pattern takes the last index for the last term.',
    edits: [['candidate, last_index, last_term):', 'candidate, last_term, last_index):']],
  },
  'roles-named-by-auto': {
    of: 'deadlines.py',
    killedBy: 'state-well-formed',
    bug: '`auto` gives a StrEnum’s member its name in lower case.',
    edits: [
      ['import StrEnum', 'import StrEnum, auto'],
      ['"Candidate"', 'auto()'],
    ],
  },
  'peers-in-a-generator': {
    of: 'deadlines.py',
    killedBy: 'heartbeat-on-winning',
    bug: 'The peers are kept as a generator, which the first broadcast uses up.',
    edits: [
      ['self.id = env.id', ['self.id = env.id', 'self.others = (peer for peer in env.peers if peer != env.id)']],
      ['for peer in self.env.peers:', 'for peer in self.others:'],
    ],
  },
});
