/** What a learner writes in Python for each step of steps.md. */
import type { Edit } from '#content/testing/mutants.ts';

const timing: Edit[] = [
  ['from raft_election import (', ['from collections.abc import Callable', '', 'from raft_election import (']],
  ['State,', ['State,', 'Timer,']],
  ['self.log: list[LogEntry] = saved.log', ['self.log: list[LogEntry] = saved.log', 'self.timer: Timer | None = None']],
  ['starts an election."""', ['starts an election."""', 'self.wait()']],
  [
    'def save(self)',
    [
      'def after(self, ms: float, callback: Callable[[], None]) -> None:',
      '    self.environment.clear_timer(self.timer)',
      '    self.timer = self.environment.set_timer(ms, callback)',
      '',
      'def wait(self) -> None:',
      '    self.after(150 + 150 * self.environment.random(), self.stand)',
      '',
      'def stand(self) -> None:',
      '    self.current_term += 1',
      '',
      'def save(self)',
    ],
  ],
];

const standing: Edit[] = [
  [
    'self.current_term += 1',
    [
      'self.current_term += 1',
      'self.state = "Candidate"',
      'self.voted_for = self.id',
      'self.wait()',
      'end = self.last_log_index(), self.last_log_term()',
      'self.broadcast(RequestVote(self.current_term, self.id, *end))',
    ],
  ],
  [
    'def save(self)',
    [
      'def broadcast(self, message: Message) -> None:',
      '    for peer in self.environment.peers:',
      '        self.environment.send(peer, message)',
      '',
      'def save(self)',
    ],
  ],
];

const voting: Edit[] = [
  [
    'match message:',
    [
      'if message.term > self.current_term:',
      '    self.current_term = message.term',
      '    self.voted_for = None',
      '    self.state = "Follower"',
      'match message:',
    ],
  ],
  [
    'pass  # term, candidate_id, last_log_index, last_log_term',
    [
      'granted = self.voted_for is None',
      'if granted:',
      '    self.voted_for = sender',
      '    self.wait()',
      'self.environment.send(sender, RequestVoteReply(self.current_term, granted))',
    ],
  ],
];

const winning: Edit[] = [
  ['self.id, *end))', ['self.id, *end))', 'self.votes = 0', 'self.count(self.id)']],
  ['pass  # term, vote_granted', ['if message.vote_granted and self.state == "Candidate":', '    self.count(sender)']],
  [
    'def save(self)',
    [
      'def count(self, voter: int) -> None:',
      '    self.votes += 1',
      '    if 2 * self.votes > len(self.environment.peers) + 1:',
      '        self.state = "Leader"',
      '        self.environment.clear_timer(self.timer)',
      '',
      'def save(self)',
    ],
  ],
];

const beating: Edit[] = [
  [
    ['self.state = "Leader"', 'self.environment.clear_timer(self.timer)'],
    ['self.state = "Leader"', 'self.beat()'],
  ],
  [
    'def save(self)',
    [
      'def beat(self) -> None:',
      '    self.broadcast(AppendEntries(self.current_term, self.id, []))',
      '    self.after(50, self.beat)',
      '',
      'def save(self)',
    ],
  ],
];

const following: Edit[] = [
  [
    'pass  # term, leader_id, entries (always empty)',
    [
      'self.state = "Follower"',
      'self.environment.clear_timer(self.timer)',
      'self.environment.send(sender, AppendEntriesReply(self.current_term, True))',
    ],
  ],
];

const replacing: Edit[] = [
  [
    ['self.state = "Follower"', 'self.environment.clear_timer(self.timer)'],
    ['self.state = "Follower"', 'self.wait()'],
  ],
];

const refusing: Edit[] = [
  ['match message:', ['current = message.term == self.current_term', 'match message:']],
  ['granted = self', 'granted = current and self'],
  ['if message.vote_granted', 'if current and message.vote_granted'],
  [
    ['self.state = "Follower"', 'self.wait()'],
    ['if current:', '    self.state = "Follower"', '    self.wait()'],
  ],
  ['current_term, True', 'current_term, current'],
];

const steppingDown: Edit[] = [
  [
    'self.current_term = message.term',
    ['if self.state == "Leader":', '    self.wait()', 'self.current_term = message.term'],
  ],
];

const duplicates: Edit[] = [
  ['self.votes = 0', 'self.votes: set[int] = set()'],
  ['self.votes += 1', 'self.votes.add(voter)'],
  ['2 * self.votes', '2 * len(self.votes)'],
  ['self.voted_for is None', 'self.voted_for in (None, sender)'],
];

const saving: Edit[] = [
  ['self.voted_for = self.id', ['self.voted_for = self.id', 'self.save()']],
  ['self.voted_for = None', ['self.voted_for = None', 'self.save()']],
  ['self.voted_for = sender', ['self.voted_for = sender', 'self.save()']],
];

const comparing: Edit[] = [
  [
    'granted = current and',
    [
      'theirs = message.last_log_term, message.last_log_index',
      'fresh = theirs >= (self.last_log_term(), self.last_log_index())',
      'granted = current and fresh and',
    ],
  ],
];

export const pythonSteps: Edit[][] = [
  timing,
  standing,
  voting,
  winning,
  beating,
  following,
  replacing,
  refusing,
  steppingDown,
  duplicates,
  saving,
  comparing,
];
