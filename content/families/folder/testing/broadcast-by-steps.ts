/** The edits with which a learner follows causal broadcast's steps.md, in each language. */
import type { Edit } from '#content/testing/mutants.ts';

const after = (line: string, ...lines: string[]): Edit => [line, [line, ...lines]];
const before = (line: string, ...lines: string[]): Edit => [line, [...lines, line]];

const spreading = ['this.lacking.set(post.value, new Set(this.environment.peers));', 'this.spread(post);'];

export const javascript: Edit[][] = [
  [
    [
      'broadcast(value) {}',
      [
        'broadcast(value) {',
        '  const post = { value, origin: this.environment.id };',
        '  this.accept(post);',
        '}',
        'accept(post) {',
        '  this.environment.deliver(post.value);',
        '}',
      ],
    ],
  ],
  [
    after('this.accept(post);', 'this.spread(post);'),
    before(
      'accept(post) {',
      'spread(post) {',
      "  for (const peer of this.environment.peers) this.environment.send(peer, { type: 'post', post });",
      '}',
    ),
    [
      'receive(from, message) {}',
      ['receive(from, message) {', "  if (message.type === 'post') {", '    this.accept(message.post);', '  }', '}'],
    ],
  ],
  [
    after('this.environment = environment;', 'this.counts = {};', 'this.waiting = [];'),
    ['origin: this.environment.id }', 'origin: this.environment.id, count }'],
    before('const post =', 'const count = this.counts[this.environment.id] ?? 0;'),
    [
      'this.environment.deliver(post.value);',
      [
        'this.waiting.push(post);',
        'const isReady = (one) => (this.counts[one.origin] ?? 0) >= one.count;',
        'for (let ready; (ready = this.waiting.find(isReady)); ) {',
        '  this.waiting = this.waiting.filter((one) => one !== ready);',
        '  this.environment.deliver(ready.value);',
        '  this.counts[ready.origin] = (this.counts[ready.origin] ?? 0) + 1;',
        '}',
      ],
    ],
  ],
  [
    ['const count = this.counts[this.environment.id] ?? 0;', 'const counts = { ...this.counts };'],
    ['id, count }', 'id, counts }'],
    [
      '(this.counts[one.origin] ?? 0) >= one.count',
      'Object.entries(one.counts).every(([id, count]) => (this.counts[id] ?? 0) >= count)',
    ],
  ],
  [
    after('this.waiting = [];', 'this.seen = new Set();'),
    after('accept(post) {', 'if (this.seen.has(post.value)) return;', 'this.seen.add(post.value);'),
  ],
  [
    after('this.seen = new Set();', 'this.lacking = new Map();'),
    ['this.spread(post);', spreading],
    [
      'for (const peer of this.environment.peers)',
      [
        'const peers = this.lacking.get(post.value);',
        'if (peers.size > 0) this.environment.setTimer(250, () => this.spread(post));',
        'for (const peer of peers)',
      ],
    ],
    after(
      'this.accept(message.post);',
      "this.environment.send(from, { type: 'ack', value: message.post.value });",
      '} else {',
      'this.lacking.get(message.value).delete(from);',
    ),
  ],
  [[spreading, ''], after('this.seen.add(post.value);', ...spreading)],
];

const spreadingInPython = ['self.lacking[post["value"]] = set(self.environment.peers)', 'self.spread(post)'];
const endOfBroadcast = ['distinct.', '"""'];

export const python: Edit[][] = [
  [
    [
      endOfBroadcast,
      [...endOfBroadcast, 'post = {"value": value, "origin": self.environment.id}', 'self.accept(post)'],
    ],
    before('def receive(', 'def accept(self, post: Any) -> None:', '    self.environment.deliver(post["value"])'),
  ],
  [
    after('self.accept(post)', 'self.spread(post)'),
    before(
      'def receive(',
      'def spread(self, post: Any) -> None:',
      '    for peer in self.environment.peers:',
      '        self.environment.send(peer, {"type": "post", "post": post})',
    ),
    after('send(to, message)."""', 'if message["type"] == "post":', '    self.accept(message["post"])'),
  ],
  [
    after(
      'self.environment = environment',
      'self.counts = dict.fromkeys([environment.id, *environment.peers], 0)',
      'self.waiting: list[Any] = []',
    ),
    ['self.environment.id}', 'self.environment.id, "count": self.counts[self.environment.id]}'],
    [
      'self.environment.deliver(post["value"])',
      [
        'self.waiting.append(post)',
        'while ready := next(filter(self.is_ready, self.waiting), None):',
        '    self.waiting.remove(ready)',
        '    self.environment.deliver(ready["value"])',
        '    self.counts[ready["origin"]] += 1',
      ],
    ],
    before(
      'def receive(',
      'def is_ready(self, post: Any) -> bool:',
      '    return self.counts[post["origin"]] >= post["count"]',
    ),
  ],
  [
    ['"count": self.counts[self.environment.id]', '"counts": list(self.counts.items())'],
    ['self.counts[post["origin"]] >= post["count"]', 'all(self.counts[id] >= count for id, count in post["counts"])'],
  ],
  [
    after('self.waiting: list[Any] = []', 'self.seen: set[str] = set()'),
    before('self.waiting.append(post)', 'if post["value"] in self.seen:', '    return', 'self.seen.add(post["value"])'),
  ],
  [
    after('self.seen: set[str] = set()', 'self.lacking: dict[str, set[int]] = {}'),
    ['self.spread(post)', spreadingInPython],
    [
      'for peer in self.environment.peers:',
      [
        'peers = self.lacking[post["value"]]',
        'if peers:',
        '    self.environment.set_timer(250, lambda: self.spread(post))',
        'for peer in peers:',
      ],
    ],
    after(
      'self.accept(message["post"])',
      'self.environment.send(sender, {"type": "ack", "value": message["post"]["value"]})',
    ),
    before(
      'if message["type"] == "post":',
      'if message["type"] == "ack":',
      '    self.lacking[message["value"]].discard(sender)',
    ),
  ],
  [[spreadingInPython, ''], after('self.seen.add(post["value"])', ...spreadingInPython)],
];

const spreadingInGo = ['n.lacking[p.value] = n.env.Peers()', 'n.spread(p)'];

export const go: Edit[][] = [
  [
    before('type Node struct {', 'type post struct {', 'value string', 'origin int', '}'),
    [
      'Broadcast(value string) {}',
      [
        'Broadcast(value string) {',
        'p := post{value: value, origin: n.env.ID()}',
        'n.accept(p)',
        '}',
        'func (n *Node) accept(p post) {',
        'n.env.Deliver(p.value)',
        '}',
      ],
    ],
  ],
  [
    after('n.accept(p)', 'n.spread(p)'),
    before(
      '// Receive gets',
      'func (n *Node) spread(p post) {',
      'for _, to := range n.env.Peers() {',
      'n.env.Send(to, p)',
      '}',
      '}',
    ),
    ['message any) {}', ['message any) {', 'switch m := message.(type) {', 'case post:', 'n.accept(m)', '}', '}']],
  ],
  [
    after('import "dojo/causalbroadcast"', 'import "slices"'),
    after('origin int', 'count int'),
    after('type Node struct {', 'counts map[int]int', 'waiting []post'),
    ['env: env}', 'env: env, counts: map[int]int{}}'],
    ['n.env.ID()}', 'n.env.ID(), count: n.counts[n.env.ID()]}'],
    [
      'n.env.Deliver(p.value)',
      [
        'n.waiting = append(n.waiting, p)',
        'for i := slices.IndexFunc(n.waiting, n.isReady); i >= 0; i = slices.IndexFunc(n.waiting, n.isReady) {',
        'n.env.Deliver(n.waiting[i].value)',
        'n.counts[n.waiting[i].origin]++',
        'n.waiting = slices.Delete(n.waiting, i, i+1)',
        '}',
      ],
    ],
    before('// Receive gets', 'func (n *Node) isReady(p post) bool {', 'return n.counts[p.origin] >= p.count', '}'),
  ],
  [
    after('import "slices"', 'import "maps"'),
    ['count int', 'counts map[int]int'],
    ['count: n.counts[n.env.ID()]', 'counts: maps.Clone(n.counts)'],
    [
      'return n.counts[p.origin] >= p.count',
      ['for id, count := range p.counts {', 'if n.counts[id] < count {', 'return false', '}', '}', 'return true'],
    ],
  ],
  [
    after('waiting []post', 'seen map[string]bool'),
    ['env: env,', 'env: env, seen: map[string]bool{},'],
    after('accept(p post) {', 'if n.seen[p.value] {', 'return', '}', 'n.seen[p.value] = true'),
  ],
  [
    after('import "maps"', 'import "time"'),
    before('type Node struct {', 'type ack struct{ value string }'),
    after('waiting []post', 'lacking map[string][]int'),
    ['env: env,', 'env: env, lacking: map[string][]int{},'],
    ['n.spread(p)', spreadingInGo],
    [
      'for _, to := range n.env.Peers() {',
      [
        'if len(n.lacking[p.value]) > 0 {',
        'time.AfterFunc(250*time.Millisecond, func() { n.spread(p) })',
        '}',
        'for _, to := range n.lacking[p.value] {',
      ],
    ],
    after(
      'n.accept(m)',
      'n.env.Send(from, ack{m.value})',
      'case ack:',
      'n.lacking[m.value] = slices.DeleteFunc(n.lacking[m.value], func(peer int) bool { return peer == from })',
    ),
  ],
  [[spreadingInGo, ''], after('n.seen[p.value] = true', ...spreadingInGo)],
];
