/** What a learner writes in JavaScript for each step of steps.md. */
import type { Edit } from '#content/testing/mutants.ts';

const appending: Edit[] = [
  [
    'follow(term) {}',
    ['follow(term) {', '  this.currentTerm = term;', "  this.state = 'Follower';", '  this.save();', '}'],
  ],
  ['lead(term) {}', ['lead(term) {', '  this.follow(term);', "  this.state = 'Leader';", '}']],
  [
    'propose(command) {}',
    ['propose(command) {', '  this.log.push({ term: this.currentTerm, command });', '  this.save();', '}'],
  ],
];

const ticking: Edit[] = [
  [
    "this.state = 'Leader';",
    [
      "this.state = 'Leader';",
      'this.next = new Map(this.environment.peers.map((peer) => [peer, this.log.length + 1]));',
    ],
  ],
  [
    'tick() {}',
    [
      'tick() {',
      '  for (const [peer, next] of this.next)',
      '    this.environment.send(peer, {',
      "      type: 'AppendEntries',",
      '      term: this.currentTerm,',
      '      prevLogIndex: next - 1,',
      '      prevLogTerm: this.termAt(next - 1),',
      '      entries: this.log.slice(next - 1, next + 1),',
      '      leaderCommit: this.commitIndex,',
      '    });',
      '}',
    ],
  ],
];

const tracking: Edit[] = [
  [
    "this.state = 'Leader';",
    ["this.state = 'Leader';", 'this.match = new Map(this.environment.peers.map((peer) => [peer, 0]));'],
  ],
  ['// term, success, index', 'this.hear(from, message);'],
  [
    '/** Writes term and log to disk.',
    [
      'hear(peer, reply) {',
      '  if (reply.success) {',
      '    this.match.set(peer, Math.max(this.match.get(peer), reply.index));',
      '    this.next.set(peer, this.match.get(peer) + 1);',
      '  }',
      '}',
      '',
      '/** Writes term and log to disk.',
    ],
  ],
];

const storing: Edit[] = [
  [
    'switch (message.type) {',
    ['if (message.term > this.currentTerm) this.follow(message.term);', 'switch (message.type) {'],
  ],
  [
    '// term, prevLogIndex, prevLogTerm, entries, leaderCommit',
    [
      'const answer = this.store(message);',
      "this.environment.send(from, { type: 'AppendEntriesReply', term: this.currentTerm, ...answer });",
    ],
  ],
  [
    '/** Writes term and log to disk.',
    [
      'store(request) {',
      '  let index = request.prevLogIndex;',
      '  for (const entry of request.entries) {',
      '    index++;',
      '    this.log.push(entry);',
      '  }',
      '  this.save();',
      '  return { success: true, index };',
      '}',
      '',
      '/** Writes term and log to disk.',
    ],
  ],
];

const committing: Edit[] = [
  [
    ['command });', 'this.save();'],
    ['command });', 'this.save();', 'this.commit();'],
  ],
  ['this.match.get(peer) + 1);', ['this.match.get(peer) + 1);', 'this.commit();']],
  [
    '/** Writes term and log to disk.',
    [
      'commit() {',
      '  const stored = [this.log.length, ...this.match.values()].sort((a, b) => b - a);',
      '  const index = stored[Math.floor(stored.length / 2)];',
      '  if (index > this.commitIndex) this.commitIndex = index;',
      '}',
      '',
      '/** Writes term and log to disk.',
    ],
  ],
];

const learning: Edit[] = [
  [
    'return { success: true',
    ['this.commitIndex = Math.max(this.commitIndex, Math.min(request.leaderCommit, index));', 'return { success: true'],
  ],
];

const fitting: Edit[] = [
  [
    'let index = request.prevLogIndex;',
    [
      'let index = request.prevLogIndex;',
      'if (this.termAt(index) !== request.prevLogTerm) return { success: false, index };',
    ],
  ],
];

const skipping: Edit[] = [
  ['this.log.push(entry);', ['if (index <= this.log.length) continue;', 'this.log.push(entry);']],
];

const refusing: Edit[] = [
  [
    'let index = request.prevLogIndex;',
    ['let index = request.prevLogIndex;', 'if (request.term < this.currentTerm) return { success: false, index };'],
  ],
  [
    'if (reply.success) {',
    ["if (reply.term !== this.currentTerm || this.state !== 'Leader') return;", 'if (reply.success) {'],
  ],
];

const backingUp: Edit[] = [
  [
    'if (reply.success) {',
    [
      'if (!reply.success) this.next.set(peer, Math.max(this.match.get(peer) + 1, this.next.get(peer) - 1));',
      'if (reply.success) {',
    ],
  ],
];

const replacing: Edit[] = [
  [
    'if (index <= this.log.length) continue;',
    ['if (this.termAt(index) === entry.term) continue;', 'this.log.length = index - 1;'],
  ],
];

const ownTerm: Edit[] = [
  ['index > this.commitIndex', 'index > this.commitIndex && this.termAt(index) === this.currentTerm'],
];

export const javaScriptSteps: Edit[][] = [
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
