/** What a learner writes in Go for each step of steps.md. */
import type { Edit } from '#content/testing/mutants.ts';

const timing: Edit[] = [
  ['"sync"', ['"sync"', '"time"']],
  ['state       raft.State', ['state       raft.State', 'timer       *time.Timer']],
  ['starts an election.', ['starts an election.', 'n.mu.Lock()', 'defer n.mu.Unlock()', 'n.wait()']],
  [
    '// Status tells',
    [
      'func (n *Node) after(delay time.Duration, act func()) {',
      '\tif n.timer != nil {',
      '\t\tn.timer.Stop()',
      '\t}',
      '\tn.timer = time.AfterFunc(delay, func() {',
      '\t\tn.mu.Lock()',
      '\t\tdefer n.mu.Unlock()',
      '\t\tact()',
      '\t})',
      '}',
      '',
      'func (n *Node) wait() {',
      '\tn.after(time.Duration(150+150*n.env.Random())*time.Millisecond, n.stand)',
      '}',
      '',
      'func (n *Node) stand() {',
      '\tn.currentTerm++',
      '}',
      '',
      '// Status tells',
    ],
  ],
];

const standing: Edit[] = [
  [
    'n.currentTerm++',
    [
      'n.currentTerm++',
      'n.state = raft.Candidate',
      'n.votedFor = n.env.ID()',
      'n.wait()',
      'index, term := n.logEnd()',
      'n.broadcast(raft.RequestVote{Term: n.currentTerm, CandidateID: n.env.ID(), LastLogIndex: index, LastLogTerm: term})',
    ],
  ],
  [
    '// Status tells',
    [
      'func (n *Node) broadcast(m raft.Message) {',
      '\tfor _, peer := range n.env.Peers() {',
      '\t\tn.env.Send(peer, m)',
      '\t}',
      '}',
      '',
      '// Status tells',
    ],
  ],
];

const voting: Edit[] = [
  [
    'switch m := m.(type) {',
    [
      'if m.GetTerm() > n.currentTerm {',
      '\tn.currentTerm = m.GetTerm()',
      '\tn.votedFor = raft.None',
      '\tn.state = raft.Follower',
      '}',
      'switch m := m.(type) {',
    ],
  ],
  [
    '_ = m // Term, CandidateID, LastLogIndex, LastLogTerm',
    [
      'granted := n.votedFor == raft.None',
      'if granted {',
      '\tn.votedFor = from',
      '\tn.wait()',
      '}',
      'n.env.Send(from, raft.RequestVoteReply{Term: n.currentTerm, VoteGranted: granted})',
    ],
  ],
];

const winning: Edit[] = [
  ['timer       *time.Timer', ['timer       *time.Timer', 'votes       int']],
  ['LastLogTerm: term})', ['LastLogTerm: term})', 'n.votes = 0', 'n.count(n.env.ID())']],
  ['_ = m // Term, VoteGranted', ['if m.VoteGranted && n.state == raft.Candidate {', '\tn.count(from)', '}']],
  [
    '// Status tells',
    [
      'func (n *Node) count(voter int) {',
      '\tn.votes++',
      '\tif 2*n.votes > len(n.env.Peers())+1 {',
      '\t\tn.state = raft.Leader',
      '\t\tn.timer.Stop()',
      '\t}',
      '}',
      '',
      '// Status tells',
    ],
  ],
];

const beating: Edit[] = [
  [
    ['raft.Leader', 'n.timer.Stop()'],
    ['raft.Leader', 'n.beat()'],
  ],
  [
    '// Status tells',
    [
      'func (n *Node) beat() {',
      '\tn.broadcast(raft.AppendEntries{Term: n.currentTerm, LeaderID: n.env.ID()})',
      '\tn.after(50*time.Millisecond, n.beat)',
      '}',
      '',
      '// Status tells',
    ],
  ],
];

const following: Edit[] = [
  [
    '_ = m // Term, LeaderID, Entries (always empty)',
    [
      'n.state = raft.Follower',
      'n.timer.Stop()',
      'n.env.Send(from, raft.AppendEntriesReply{Term: n.currentTerm, Success: true})',
    ],
  ],
];

const replacing: Edit[] = [
  [
    ['raft.Follower', 'n.timer.Stop()'],
    ['raft.Follower', 'n.wait()'],
  ],
];

const refusing: Edit[] = [
  ['switch m := m.(type) {', ['current := m.GetTerm() == n.currentTerm', 'switch m := m.(type) {']],
  ['granted :=', 'granted := current &&'],
  ['if m.VoteGranted', 'if current && m.VoteGranted'],
  [
    ['n.state = raft.Follower', 'n.wait()'],
    ['if current {', '\tn.state = raft.Follower', '\tn.wait()', '}'],
  ],
  ['Success: true', 'Success: current'],
];

const steppingDown: Edit[] = [
  ['n.currentTerm = m.GetTerm()', ['if n.state == raft.Leader {', '\tn.wait()', '}', 'n.currentTerm = m.GetTerm()']],
];

const duplicates: Edit[] = [
  ['votes       int', 'votes       map[int]bool'],
  ['n.votes = 0', 'n.votes = map[int]bool{}'],
  ['n.votes++', 'n.votes[voter] = true'],
  ['2*n.votes', '2*len(n.votes)'],
  ['n.votedFor == raft.None', '(n.votedFor == raft.None || n.votedFor == from)'],
];

const saving: Edit[] = [
  ['n.votedFor = n.env.ID()', ['n.votedFor = n.env.ID()', 'n.save()']],
  ['n.votedFor = raft.None', ['n.votedFor = raft.None', 'n.save()']],
  ['n.votedFor = from', ['n.votedFor = from', 'n.save()']],
];

const comparing: Edit[] = [
  [
    'granted := current &&',
    [
      'index, term := n.logEnd()',
      'fresh := m.LastLogTerm > term || m.LastLogTerm == term && m.LastLogIndex >= index',
      'granted := current && fresh &&',
    ],
  ],
];

export const goSteps: Edit[][] = [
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
