/** Mutants with mistakes that are typical of Go. Each compiles. The slow run judges the first. */
import { type Edit, mutants } from '#content/testing/mutants.ts';

/** Replaces a candidate's save in after-func.go. */
const savingFirst = (...lines: string[]): Edit => [
  ['n.CurrentTerm+1, id', 'n.env.Save(n.Persistent)'],
  ['n.CurrentTerm+1, id', ...lines],
];
/** Moves it behind the candidate's broadcast. */
const savingLast = (...lines: string[]): Edit[] => [savingFirst(), ['n.count(id)', [...lines, 'n.count(id)']]];

const lockedGoroutine = (call: string): string[] => [
  'go func() {',
  '\tn.mu.Lock()',
  '\tdefer n.mu.Unlock()',
  `\t${call}`,
  '}()',
];
const sendingUnderLock: Edit = ['n.env.Send(peer, m)', lockedGoroutine('n.env.Send(peer, m)')];

const worker = [
  'func worker() chan<- func() {',
  '\tjobs := make(chan func(), 16)',
  '\tgo func() {',
  '\t\tfor job := range jobs {',
  '\t\t\tjob()',
  '\t\t}',
  '\t}()',
  '\treturn jobs',
  '}',
  '',
];

export default mutants({
  'zero-value-as-no-vote': {
    of: 'after-func.go',
    killedBy: 'one-vote-per-term',
    bug: 'The zero value also counts as no vote, but 0 is a node’s id.',
    edits: [['n.VotedFor != raft.None &&', 'n.VotedFor > 0 &&']],
  },
  'vote-left-out-of-a-literal': {
    of: 'after-func.go',
    killedBy: 'higher-term-adopted',
    bug: 'A struct literal leaves out the vote, so a new term starts with a vote for node 0.',
    edits: [
      ['n.CurrentTerm, n.VotedFor = term, raft.None', 'n.Persistent = raft.Persistent{CurrentTerm: term, Log: n.Log}'],
    ],
  },
  'value-receiver': {
    of: 'select-loop.go',
    killedBy: 'candidate-yields-to-leader',
    bug: 'A method with a value receiver changes the role of a copy.',
    edits: [['func (s *server) follow()', 'func (s server) follow()']],
  },
  'log-end-shadowed': {
    of: 'after-func.go',
    killedBy: 'vote-needs-up-to-date-log',
    bug: '`:=` declares a second term within the block, so a voter takes its last term for 0.',
    edits: [
      [
        ['index, term := n.logEnd()', 'return m.LastLogTerm'],
        [
          'index, term := len(n.Log), 0',
          'if index > 0 {',
          '\tterm := n.Log[index-1].Term',
          '\tprintln("last term", term)',
          '}',
          'return m.LastLogTerm',
        ],
      ],
    ],
  },
  'break-leaves-only-the-select': {
    of: 'sleeping-ticker.go',
    killedBy: 'deposed-leader-silent',
    bug: '`break` leaves the `select` but not the loop, so a deposed leader carries on.',
    edits: [
      [
        ['for n.sendHeartbeats(term) {', '\ttime.Sleep(heartbeatInterval)', '}'],
        [
          'deposed := n.deposed',
          'for {',
          '\tfor _, peer := range n.peers {',
          '\t\tn.env.Send(peer, raft.AppendEntries{Term: term, LeaderID: n.id})',
          '\t}',
          '\tselect {',
          '\tcase <-time.After(heartbeatInterval):',
          '\tcase <-deposed:',
          '\t\tbreak',
          '\t}',
          '}',
        ],
      ],
      ['electionAt  time.Time', ['electionAt  time.Time', 'deposed     chan bool']],
      ['go n.lead(n.currentTerm)', ['n.deposed = make(chan bool, 1)', 'go n.lead(n.currentTerm)']],
      ['if n.state == raft.Leader {', ['if n.state == raft.Leader {', '\tn.deposed <- true']],
    ],
  },
  'time-after-in-a-loop': {
    of: 'select-loop.go',
    killedBy: 'election-not-late',
    bug: '`time.After` starts again in each round of the loop, so every message postpones the election.',
    edits: [
      [
        ['case <-s.election.C:', '\ts.campaign()'],
        ['case <-time.After(electionTimeout()):', '\tif s.State != raft.Leader {', '\t\ts.campaign()', '\t}'],
      ],
    ],
  },
  'duration-without-a-unit': {
    of: 'sleeping-ticker.go',
    killedBy: 'election-not-early',
    bug: 'A `Duration` without a unit counts nanoseconds.',
    edits: [['n.env.Random()) * time.Millisecond', 'n.env.Random())']],
  },
  'fraction-converted-too-soon': {
    of: 'after-func.go',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'Converting a number below 1 to an `int` gives 0, so every timeout is 150 ms.',
    edits: [['int(151*n.env.Random())', '151*int(n.env.Random())']],
  },
  'timer-not-stopped': {
    of: 'select-loop.go',
    killedBy: 'leader-leads-on',
    bug: 'A new leader leaves its election timer running.',
    edits: [['s.election.Stop()', '']],
  },
  'ticker-not-stopped': {
    of: 'select-loop.go',
    killedBy: 'deposed-leader-silent',
    bug: 'A deposed leader leaves its ticker running.',
    edits: [[['if s.State == raft.Leader {', '\ts.heartbeat.Stop()'], 'if s.State == raft.Leader {']],
  },
  'ticker-waits-for-its-first-tick': {
    of: 'select-loop.go',
    killedBy: 'heartbeat-on-winning',
    bug: 'A ticker’s first tick comes after one interval, not at once.',
    edits: [[['s.heartbeat.Reset(heartbeatInterval)', 's.sendHeartbeats()'], 's.heartbeat.Reset(heartbeatInterval)']],
  },
  'goroutine-sends-after-its-term': {
    of: 'sleeping-ticker.go',
    killedBy: 'candidacy-starts-new-term',
    bug: 'A goroutine asks again after a sleep, without checking that the node is still a candidate.',
    edits: [
      [
        'n.env.Send(peer, args)',
        [
          'go func() {',
          '\tn.env.Send(peer, args)',
          '\ttime.Sleep(60 * time.Millisecond)',
          '\tn.env.Send(peer, args)',
          '}()',
        ],
      ],
    ],
  },
  'generator-with-a-fixed-seed': {
    of: 'select-loop.go',
    killedBy: 'election-timeout-drawn-anew',
    bug: 'A package-level generator with a fixed seed gives every node the same timeouts.',
    edits: [
      ['type envelope struct {', ['var random = rand.New(rand.NewPCG(1, 2))', '', 'type envelope struct {']],
      ['rand.N(minTimeout)', 'time.Duration(random.Int64N(int64(minTimeout)))'],
    ],
  },
  'save-deferred': {
    of: 'after-func.go',
    killedBy: 'durable-before-send',
    bug: 'A deferred save runs only after the reply has left.',
    edits: [
      [
        ['n.VotedFor = m.CandidateID', 'n.env.Save(n.Persistent)'],
        ['n.VotedFor = m.CandidateID', 'defer n.env.Save(n.Persistent)'],
      ],
    ],
  },
  'refusals-counted-by-len': {
    of: 'after-func.go',
    killedBy: 'leader-has-majority',
    bug: '`len` also counts the map’s entries that are false.',
    edits: [
      [
        ['m.Term == n.CurrentTerm && m.VoteGranted {', '\tn.count(from)'],
        ['m.Term == n.CurrentTerm {', '\tn.votes[from] = m.VoteGranted', '\tn.count(n.env.ID())'],
      ],
    ],
  },
  'range-gives-indexes': {
    of: 'sleeping-ticker.go',
    killedBy: 'vote-needs-up-to-date-log',
    bug: '`range` with one variable gives indexes, so a voter takes its last index for its last term.',
    edits: [
      [
        ['index, term := n.logEnd()', 'if args.LastLogTerm'],
        ['index, term := len(n.log), 0', 'for entry := range n.log {', '\tterm = entry', '}', 'if args.LastLogTerm'],
      ],
    ],
  },
  'log-copied-into-nothing': {
    of: 'sleeping-ticker.go',
    killedBy: 'state-well-formed',
    bug: '`copy` does not grow a slice, so the node starts without its log.',
    edits: [
      ['log:         saved.Log,', ''],
      [
        ['n.postponeElection()', 'go n.ticker()'],
        ['copy(n.log, saved.Log)', 'n.postponeElection()', 'go n.ticker()'],
      ],
    ],
  },
  'pointer-case-never-matches': {
    of: 'sleeping-ticker.go',
    killedBy: 'won-election-taken',
    bug: 'Messages are values, so a case for a pointer never matches.',
    edits: [['case raft.RequestVoteReply:', 'case *raft.RequestVoteReply:']],
  },
  'senders-started-before-the-save': {
    of: 'after-func.go',
    killedBy: 'durable-before-send',
    bug: 'A candidate starts a goroutine for each request, and only then saves.',
    edits: [...savingLast('n.env.Save(n.Persistent)'), ['n.env.Send(peer, m)', 'go n.env.Send(peer, m)']],
  },
  'save-started-before-the-senders': {
    of: 'after-func.go',
    killedBy: 'durable-before-send',
    bug: 'The goroutine that saves starts first, but nothing makes it finish first.',
    edits: [savingFirst('go n.env.Save(n.Persistent)'), ['n.env.Send(peer, m)', 'go n.env.Send(peer, m)']],
  },
  'save-in-the-background': {
    of: 'after-func.go',
    killedBy: 'durable-before-send',
    bug: 'A candidate leaves its save to a goroutine, and sends at once.',
    edits: [savingFirst('go n.env.Save(n.Persistent)')],
  },
  'saver-and-senders-race-for-the-lock': {
    of: 'after-func.go',
    killedBy: 'durable-before-send',
    bug: 'The goroutines that save and send all take the mutex, but in any order.',
    edits: [savingFirst(...lockedGoroutine('n.env.Save(n.Persistent)')), sendingUnderLock],
  },
  'lock-released-before-the-save': {
    of: 'after-func.go',
    killedBy: 'durable-before-send',
    bug: 'A candidate unlocks and locks again before it saves, which lets its senders in.',
    edits: [...savingLast('n.mu.Unlock()', 'n.mu.Lock()', 'n.env.Save(n.Persistent)'), sendingUnderLock],
  },
  'reply-queued-before-the-save': {
    of: 'select-loop.go',
    killedBy: 'durable-before-send',
    bug: 'A voter queues its reply before it saves, and three goroutines pass the reply on meanwhile.',
    edits: [
      [
        'type envelope struct {',
        [...worker, 'var encoder, router, sender = worker(), worker(), worker()', '', 'type envelope struct {'],
      ],
      ['s.remember(m.Term, m.CandidateID)', 'defer s.remember(m.Term, m.CandidateID)'],
      [
        's.env.Send(from, raft.RequestVoteReply{Term: s.CurrentTerm, VoteGranted: granted})',
        [
          'reply := raft.RequestVoteReply{Term: s.CurrentTerm, VoteGranted: granted}',
          'send := func() { s.env.Send(from, reply) }',
          'encoder <- func() { router <- func() { sender <- send } }',
        ],
      ],
    ],
  },
  'senders-jump-the-queue': {
    of: 'after-func.go',
    killedBy: 'durable-before-send',
    bug: 'One goroutine saves and sends in order, but the requests may reach its queue before the save.',
    edits: [
      ['type Node struct {', [...worker, 'var output = worker()', '', 'type Node struct {']],
      ...savingLast('state := n.Persistent', 'output <- func() { n.env.Save(state) }'),
      ['n.env.Send(peer, m)', ['go func() {', '\toutput <- func() { n.env.Send(peer, m) }', '}()']],
    ],
  },
  'older-save-lands-last': {
    of: 'select-loop.go',
    killedBy: 'durable-before-send',
    bug: 'A node waits for its saves before it sends, but the new term’s save may overwrite the vote’s.',
    edits: [
      ['"time"', ['"sync"', '"time"']],
      ['type envelope struct {', ['var saves sync.WaitGroup', '', 'type envelope struct {']],
      ['s.env.Save(s.Persistent)', ['state := s.Persistent', 'saves.Go(func() { s.env.Save(state) })']],
      ...['s.env.Send(from, raft.Request', 's.env.Send(from, raft.Append', 's.env.Send(peer'].map((send): Edit => [
        send,
        ['saves.Wait()', send],
      ]),
    ],
  },
});
