/** What a learner writes in Go for each step of steps.md. */
import type { Edit } from '#content/testing/mutants.ts';

const appending: Edit[] = [
  [
    'Follow(term int) {}',
    ['Follow(term int) {', '\tr.currentTerm = term', '\tr.state = raftlog.Follower', '\tr.save()', '}'],
  ],
  ['Lead(term int) {}', ['Lead(term int) {', '\tr.Follow(term)', '\tr.state = raftlog.Leader', '}']],
  [
    'Propose(command string) {}',
    [
      'Propose(command string) {',
      '\tr.log = append(r.log, raftlog.Entry{Term: r.currentTerm, Command: command})',
      '\tr.save()',
      '}',
    ],
  ],
];

const ticking: Edit[] = [
  ['commitIndex int', ['commitIndex int', 'next        map[int]int']],
  [
    'r.state = raftlog.Leader',
    [
      'r.state = raftlog.Leader',
      'r.next = map[int]int{}',
      'for _, peer := range r.env.Peers() {',
      '\tr.next[peer] = len(r.log) + 1',
      '}',
    ],
  ],
  [
    'Tick() {}',
    [
      'Tick() {',
      '\tfor _, peer := range r.env.Peers() {',
      '\t\tprevious := r.next[peer] - 1',
      '\t\tr.env.Send(peer, raftlog.AppendEntries{',
      '\t\t\tTerm:         r.currentTerm,',
      '\t\t\tPrevLogIndex: previous,',
      '\t\t\tPrevLogTerm:  r.termAt(previous),',
      '\t\t\tEntries:      r.log[previous:min(previous+2, len(r.log))],',
      '\t\t\tLeaderCommit: r.commitIndex,',
      '\t\t})',
      '\t}',
      '}',
    ],
  ],
];

const tracking: Edit[] = [
  ['next        map[int]int', ['next        map[int]int', 'match       map[int]int']],
  ['r.next = map[int]int{}', ['r.next = map[int]int{}', 'r.match = map[int]int{}']],
  ['_ = m // Term, Success, Index', 'r.hear(from, m)'],
  [
    '// Status tells',
    [
      'func (r *Replica) hear(peer int, reply raftlog.AppendEntriesReply) {',
      '\tif reply.Success {',
      '\t\tr.match[peer] = max(r.match[peer], reply.Index)',
      '\t\tr.next[peer] = r.match[peer] + 1',
      '\t}',
      '}',
      '',
      '// Status tells',
    ],
  ],
];

const storing: Edit[] = [
  [
    'switch m := m.(type) {',
    ['if m.GetTerm() > r.currentTerm {', '\tr.Follow(m.GetTerm())', '}', 'switch m := m.(type) {'],
  ],
  [
    '_ = m // Term, PrevLogIndex, PrevLogTerm, Entries, LeaderCommit',
    [
      'success, index := r.store(m)',
      'r.env.Send(from, raftlog.AppendEntriesReply{Term: r.currentTerm, Success: success, Index: index})',
    ],
  ],
  [
    '// Status tells',
    [
      'func (r *Replica) store(request raftlog.AppendEntries) (bool, int) {',
      '\tindex := request.PrevLogIndex',
      '\tfor _, entry := range request.Entries {',
      '\t\tindex++',
      '\t\tr.log = append(r.log, entry)',
      '\t}',
      '\tr.save()',
      '\treturn true, index',
      '}',
      '',
      '// Status tells',
    ],
  ],
];

const committing: Edit[] = [
  ['import "dojo/raftlog"', ['import (', '\t"slices"', '', '\t"dojo/raftlog"', ')']],
  [
    ['command})', 'r.save()'],
    ['command})', 'r.save()', 'r.commit()'],
  ],
  ['r.match[peer] + 1', ['r.match[peer] + 1', 'r.commit()']],
  [
    '// Status tells',
    [
      'func (r *Replica) commit() {',
      '\tstored := []int{len(r.log)}',
      '\tfor _, peer := range r.env.Peers() {',
      '\t\tstored = append(stored, r.match[peer])',
      '\t}',
      '\tslices.Sort(stored)',
      '\tif index := stored[(len(stored)-1)/2]; index > r.commitIndex {',
      '\t\tr.commitIndex = index',
      '\t}',
      '}',
      '',
      '// Status tells',
    ],
  ],
];

const learning: Edit[] = [
  [
    'return true, index',
    ['r.commitIndex = max(r.commitIndex, min(request.LeaderCommit, index))', 'return true, index'],
  ],
];

const fitting: Edit[] = [
  [
    'index := request.PrevLogIndex',
    ['index := request.PrevLogIndex', 'if r.termAt(index) != request.PrevLogTerm {', '\treturn false, index', '}'],
  ],
];

const skipping: Edit[] = [
  ['r.log = append(r.log, entry)', ['if index <= len(r.log) {', '\tcontinue', '}', 'r.log = append(r.log, entry)']],
];

const refusing: Edit[] = [
  [
    'index := request.PrevLogIndex',
    ['index := request.PrevLogIndex', 'if request.Term < r.currentTerm {', '\treturn false, index', '}'],
  ],
  [
    'if reply.Success {',
    ['if reply.Term != r.currentTerm || r.state != raftlog.Leader {', '\treturn', '}', 'if reply.Success {'],
  ],
];

const backingUp: Edit[] = [
  [
    'if reply.Success {',
    ['if !reply.Success {', '\tr.next[peer] = max(r.match[peer]+1, r.next[peer]-1)', '}', 'if reply.Success {'],
  ],
];

const replacing: Edit[] = [
  ['index <= len(r.log) {', 'r.termAt(index) == entry.Term {'],
  ['append(r.log, entry)', 'append(r.log[:index-1], entry)'],
];

const ownTerm: Edit[] = [['index > r.commitIndex', 'index > r.commitIndex && r.termAt(index) == r.currentTerm']];

export const goSteps: Edit[][] = [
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
