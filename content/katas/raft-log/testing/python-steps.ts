/** What a learner writes in Python for each step of steps.md. */
import type { Edit } from '#content/testing/mutants.ts';

const appending: Edit[] = [
  [
    'replica in this term."""',
    ['replica in this term."""', 'self.current_term = term', 'self.state = "Follower"', 'self.save()'],
  ],
  ['won this term."""', ['won this term."""', 'self.follow(term)', 'self.state = "Leader"']],
  ['add a command."""', ['add a command."""', 'self.log.append(Entry(self.current_term, command))', 'self.save()']],
];

const ticking: Edit[] = [
  [
    'self.state = "Leader"',
    ['self.state = "Leader"', 'self.next = dict.fromkeys(self.environment.peers, len(self.log) + 1)'],
  ],
  [
    'an AppendEntries."""',
    [
      'an AppendEntries."""',
      'for peer, index in self.next.items():',
      '    request = AppendEntries(',
      '        term=self.current_term,',
      '        prev_log_index=index - 1,',
      '        prev_log_term=self.term_at(index - 1),',
      '        entries=self.log[index - 1 : index + 1],',
      '        leader_commit=self.commit_index,',
      '    )',
      '    self.environment.send(peer, request)',
    ],
  ],
];

const tracking: Edit[] = [
  ['self.state = "Leader"', ['self.state = "Leader"', 'self.match = dict.fromkeys(self.environment.peers, 0)']],
  [['# term, success, index', 'pass'], 'self.hear(sender, message)'],
  [
    'def save(self)',
    [
      'def hear(self, peer: int, reply: AppendEntriesReply) -> None:',
      '    if reply.success:',
      '        self.match[peer] = max(self.match[peer], reply.index)',
      '        self.next[peer] = self.match[peer] + 1',
      '',
      'def save(self)',
    ],
  ],
];

const storing: Edit[] = [
  ['match message:', ['if message.term > self.current_term:', '    self.follow(message.term)', 'match message:']],
  [
    ['# term, prev_log_index, prev_log_term, entries, leader_commit', 'pass'],
    ['answer = self.store(message)', 'self.environment.send(sender, AppendEntriesReply(self.current_term, *answer))'],
  ],
  [
    'def save(self)',
    [
      'def store(self, request: AppendEntries) -> tuple[bool, int]:',
      '    index = request.prev_log_index',
      '    for entry in request.entries:',
      '        index += 1',
      '        self.log.append(entry)',
      '    self.save()',
      '    return True, index',
      '',
      'def save(self)',
    ],
  ],
];

const committing: Edit[] = [
  [
    ['command))', 'self.save()'],
    ['command))', 'self.save()', 'self.commit()'],
  ],
  ['self.match[peer] + 1', ['self.match[peer] + 1', 'self.commit()']],
  [
    'def save(self)',
    [
      'def commit(self) -> None:',
      '    stored = sorted([len(self.log), *self.match.values()], reverse=True)',
      '    index = stored[len(stored) // 2]',
      '    if index > self.commit_index:',
      '        self.commit_index = index',
      '',
      'def save(self)',
    ],
  ],
];

const learning: Edit[] = [
  [
    'return True, index',
    ['self.commit_index = max(self.commit_index, min(request.leader_commit, index))', 'return True, index'],
  ],
];

const fitting: Edit[] = [
  [
    'index = request.prev_log_index',
    ['index = request.prev_log_index', 'if self.term_at(index) != request.prev_log_term:', '    return False, index'],
  ],
];

const skipping: Edit[] = [
  ['self.log.append(entry)', ['if index <= len(self.log):', '    continue', 'self.log.append(entry)']],
];

const refusing: Edit[] = [
  [
    'index = request.prev_log_index',
    ['index = request.prev_log_index', 'if request.term < self.current_term:', '    return False, index'],
  ],
  [
    'if reply.success:',
    ['if reply.term != self.current_term or self.state != "Leader":', '    return', 'if reply.success:'],
  ],
];

const backingUp: Edit[] = [
  [
    'if reply.success:',
    [
      'if not reply.success:',
      '    self.next[peer] = max(self.match[peer] + 1, self.next[peer] - 1)',
      'if reply.success:',
    ],
  ],
];

const replacing: Edit[] = [
  ['index <= len(self.log):', 'self.term_at(index) == entry.term:'],
  ['self.log.append(entry)', ['del self.log[index - 1 :]', 'self.log.append(entry)']],
];

const ownTerm: Edit[] = [
  ['index > self.commit_index', 'index > self.commit_index and self.term_at(index) == self.current_term'],
];

export const pythonSteps: Edit[][] = [
  appending,
  ticking,
  tracking,
  storing,
  committing,
  learning,
  fitting,
  skipping,
  refusing,
  backingUp,
  replacing,
  ownTerm,
];
