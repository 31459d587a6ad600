// @slow
/** Go as learners write it, through the real judge: unusual but right programs. Each edits one of the solutions. */
import { expect, test } from 'vitest';
import { applied, type Edit } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import { sample } from '#contract/testing/depth.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'raft-election';
const timers = 'after-func.go';
const selects = 'select-loop.go';
const sleeps = 'sleeping-ticker.go';

const importing = (...paths: string[]): Edit => ['"dojo/raft"', ['"dojo/raft"', ...paths.map((path) => `"${path}"`)]];
const declaring = (...lines: string[]): Edit => ['func Start(', [...lines, 'func Start(']];
const timeout = 'time.Duration(150+int(151*n.env.Random())) * time.Millisecond';
const sendingToEach = ['for _, peer := range n.env.Peers() {', '\tn.env.Send(peer, m)', '}'];
const savingLast = (...more: string[]): Edit[] => [
  [['n.CurrentTerm+1, id', 'n.env.Save(n.Persistent)'], 'n.CurrentTerm+1, id'],
  ['n.count(id)', ['n.env.Save(n.Persistent)', ...more, 'n.count(id)']],
];

const habits: [habit: string, of: string, edits: Edit[]][] = [
  [
    'sends from a goroutine per message, draws from math/rand and logs',
    timers,
    [
      importing('log', 'math/rand'),
      ['n.env.Send(peer, m)', 'go n.env.Send(peer, m)'],
      [timeout, 'time.Duration(150+rand.Intn(150)) * time.Millisecond'],
      ['n.count(id)', ['log.Printf("%d is a %v: %+v", id, n.state, n.Persistent)', 'n.count(id)']],
    ],
  ],
  [
    'starts its senders before it saves, but holds the mutex that they need',
    timers,
    [...savingLast(), ['n.env.Send(peer, m)', 'go func() { n.mu.Lock(); n.mu.Unlock(); n.env.Send(peer, m) }()']],
  ],
  [
    'starts its senders before it saves, and they poll until it has',
    timers,
    [
      declaring(
        'var gate sync.Mutex',
        'var saved int',
        'func savedTerm() int { gate.Lock(); defer gate.Unlock(); return saved }',
      ),
      ...savingLast('gate.Lock(); saved = n.CurrentTerm; gate.Unlock()'),
      ['n.env.Send(peer, m)', 'go func() { for savedTerm() < m.GetTerm() {}; n.env.Send(peer, m) }()'],
    ],
  ],
  [
    'queues its saves and sends for one goroutine',
    selects,
    [
      declaring(
        'type queued struct{ raft.Env }',
        'var jobs = make(chan func(), 2)',
        'func init() { go func() { for job := range jobs { job() } }() }',
        'func (q queued) Save(p raft.Persistent) { jobs <- func() { q.Env.Save(p) } }',
        'func (q queued) Send(to int, m raft.Message) { jobs <- func() { go q.Env.Send(to, m) } }',
      ),
      ['env:       env,', 'env: queued{env},'],
    ],
  ],
  [
    'has no mutex, and two tickers that wake together',
    sleeps,
    [
      declaring('type open struct{ sync.Locker }', 'func (open) Lock() {}', 'func (open) Unlock() {}'),
      ['sync.Mutex', 'open'],
      ['go n.ticker()', 'go n.ticker(); go n.ticker()'],
    ],
  ],
  [
    'sends heartbeats in a goroutine while it decides whether to step down',
    sleeps,
    [
      declaring(
        'var heard time.Time',
        'func (n *Node) leadsOn(term int) bool {',
        '  go n.sendHeartbeats(term)',
        '  n.mu.Lock()',
        '  defer n.mu.Unlock()',
        '  if n.state == raft.Leader && len(n.peers) > 0 && time.Since(heard) > time.Second {',
        '    n.state = raft.Follower',
        '    n.postponeElection()',
        '  }',
        '  return n.state == raft.Leader && n.currentTerm == term',
        '}',
      ),
      ['for n.sendHeartbeats(term)', 'for n.leadsOn(term)'],
      ['switch m :=', 'heard = time.Now(); switch m :='],
    ],
  ],
  [
    'waits for its sends with a WaitGroup',
    timers,
    [
      [
        sendingToEach,
        'var all sync.WaitGroup; for _, peer := range n.env.Peers() { all.Go(func() { n.env.Send(peer, m) }) }; all.Wait()',
      ],
    ],
  ],
  [
    'handles each message in a goroutine',
    timers,
    [
      declaring('func (n *Node) Receive(sender int, m raft.Message) { go n.handle(sender, m) }'),
      ['Receive(from int', 'handle(from int'],
    ],
  ],
  [
    'times out with a context',
    timers,
    [
      importing('context'),
      ['votes map[int]bool', ['votes map[int]bool', 'cancel context.CancelFunc']],
      ['n.after(heartbeatInterval,', 'n.within(heartbeatInterval,'],
      ['n.after(timeout,', 'n.within(timeout,'],
      declaring(
        'func (n *Node) within(d time.Duration, act func()) {',
        '  if n.cancel != nil { n.cancel() }',
        '  ctx, cancel := context.WithTimeout(context.Background(), d)',
        '  n.cancel = cancel',
        '  go func() {',
        '    <-ctx.Done()',
        '    n.mu.Lock()',
        '    defer n.mu.Unlock()',
        '    if ctx.Err() == context.DeadlineExceeded { act() }',
        '  }()',
        '}',
      ),
    ],
  ],
  [
    'leaves a goroutine asleep for each timeout, and ignores the stale ones',
    timers,
    [
      ['timer = time.AfterFunc(d, func() {', ['timer = time.NewTimer(d)', 'go func() {', '\ttime.Sleep(d)']],
      [
        ['})', 'n.timer = timer'],
        ['}()', 'n.timer = timer'],
      ],
    ],
  ],
  [
    'waits for a majority on a sync.Cond',
    timers,
    [
      declaring(
        'var voted *sync.Cond',
        'func (n *Node) awaitVotes() {',
        '  n.mu.Lock()',
        '  for {',
        '    for n.state != raft.Candidate || 2*len(n.votes) <= len(n.env.Peers())+1 { voted.Wait() }',
        '    n.state = raft.Leader',
        '    n.heartbeat()',
        '  }',
        '}',
      ),
      ['return n\n', 'voted = sync.NewCond(&n.mu); go n.awaitVotes(); return n\n'],
      [
        [
          'if size := len(n.env.Peers()) + 1; len(n.votes) > size/2 {',
          '\tn.state = raft.Leader',
          '\tn.heartbeat()',
          '}',
        ],
        'voted.Broadcast()',
      ],
    ],
  ],
  [
    'seeds a package-level generator with the time',
    timers,
    [
      importing('math/rand'),
      declaring('var random = rand.New(rand.NewSource(time.Now().UnixNano()))'),
      ['n.env.Random()', 'random.Float64()'],
    ],
  ],
  [
    'calls rand.Seed before each draw',
    timers,
    [
      importing('math/rand'),
      [
        `timeout := ${timeout}`,
        ['rand.Seed(time.Now().UnixNano())', 'timeout := time.Duration(150+rand.Int63()%150) * time.Millisecond'],
      ],
    ],
  ],
  [
    'embeds its Env, and keeps its peers in a package-level map',
    timers,
    [
      importing('maps'),
      declaring(
        'type cluster struct{ raft.Env }',
        'var peers map[int]struct{}',
        'func init() { peers = map[int]struct{}{} }',
      ),
      [
        'n := &Node{env: env,',
        ['for _, peer := range env.Peers() { peers[peer] = struct{}{} }', 'n := &Node{env: cluster{env},'],
      ],
      ['_, peer := range n.env.Peers()', 'peer := range maps.Keys(peers)'],
    ],
  ],
  [
    'copies its state through JSON, and recovers from a panic',
    timers,
    [
      importing('encoding/json'),
      [
        ['n.CurrentTerm+1, id', 'n.env.Save(n.Persistent)'],
        [
          'n.CurrentTerm+1, id',
          'var saved raft.Persistent',
          'text, _ := json.Marshal(n.Persistent)',
          'json.Unmarshal(text, &saved)',
          'n.env.Save(saved)',
        ],
      ],
      [['if len(n.Log) == 0 {', '\treturn 0, 0', '}'], 'defer func() { recover() }()'],
    ],
  ],
  [
    'makes enough garbage for the collector to run',
    timers,
    [declaring('var garbage []byte'), ['n.count(id)', ['garbage = make([]byte, 1<<20)', 'n.count(id)']]],
  ],
  [
    'buffers its inbox, and sends through an unbuffered channel',
    selects,
    [
      declaring('var outbox = make(chan func())'),
      ['make(chan envelope)', 'make(chan envelope, 64)'],
      ['go s.run(', ['go func() { for send := range outbox { send() } }()', 'go s.run(']],
      ['s.env.Send(peer, m)', 'outbox <- func() { s.env.Send(peer, m) }'],
    ],
  ],
  [
    'waits for its deadline with time.After in a loop',
    selects,
    [
      declaring(
        'type deadline struct{ at time.Time }',
        'func (d *deadline) Reset(after time.Duration) { d.at = time.Now().Add(after) }',
        'func (d *deadline) Stop() { d.Reset(time.Hour) }',
      ),
      ['*time.Timer ', '*deadline '],
      ['time.NewTimer(electionTimeout())', '&deadline{time.Now().Add(electionTimeout())}'],
      ['<-s.election.C', '<-time.After(time.Until(s.election.at))'],
    ],
  ],
  [
    'never stops its ticker, and drains its timer',
    selects,
    [
      [['s.heartbeat.Stop()', 'inbox,'], 'inbox,'],
      [['if s.State == raft.Leader {', '\ts.heartbeat.Stop()'], 'if s.State == raft.Leader {'],
      [
        ['case <-s.heartbeat.C:', '\ts.sendHeartbeats()'],
        ['case <-s.heartbeat.C:', '\tif s.State == raft.Leader { s.sendHeartbeats() }'],
      ],
      ['s.heartbeat.Reset(heartbeatInterval)', ''],
      ['s.election.Stop()', 'if !s.election.Stop() { select { case <-s.election.C: default: } }'],
    ],
  ],
  [
    'never stops its ticker, and reads it only while it leads',
    selects,
    [
      declaring(
        'func (s *server) beats() <-chan time.Time { if s.State == raft.Leader { return s.heartbeat.C }; return nil }',
      ),
      [['s.heartbeat.Stop()', 'inbox,'], 'inbox,'],
      [['if s.State == raft.Leader {', '\ts.heartbeat.Stop()'], 'if s.State == raft.Leader {'],
      ['case <-s.heartbeat.C:', 'case <-s.beats():'],
    ],
  ],
  [
    'glances at its timer before each select',
    selects,
    [['select {', ['select { case <-s.election.C: s.campaign(); default: }', 'select {']]],
  ],
  [
    'ranges over time.Tick every 10 ms, with an RWMutex and the wall clock',
    sleeps,
    [
      [['for {', '\ttime.Sleep(tick)'], 'for range time.Tick(tick / 2) {'],
      ['sync.Mutex', 'sync.RWMutex'],
      ['!time.Now().Before(n.electionAt)', 'time.Now().UnixMicro() > n.electionAt.UnixMicro()'],
    ],
  ],
  [
    'sleeps until its deadline, for as long as an atomic flag allows',
    sleeps,
    [
      importing('sync/atomic'),
      declaring('var killed atomic.Bool'),
      [
        ['for {', '\ttime.Sleep(tick)'],
        [
          'for !killed.Load() {',
          '\ttime.Sleep(min(100*time.Millisecond, time.Until(n.electionAt)))',
          '\tif n.state == raft.Leader { time.Sleep(100 * time.Millisecond) }',
        ],
      ],
    ],
  ],
];

test.each(sample(habits, [habits[0]![0], habits[1]![0]], ([habit]) => habit))(
  'a node passes if it %s @go',
  { timeout: 120_000 },
  async (_habit, of, edits) => {
    const { source } = solutionsOf(kata, 'go').find(({ file }) => file === of)!;
    const verdict = await judge.grade({
      kata,
      language: 'go',
      source: applied(edits, source),
      seed: 1,
      schedules: 200,
    });
    expect(verdict).toMatchObject({ kind: 'passed' });
  },
);
