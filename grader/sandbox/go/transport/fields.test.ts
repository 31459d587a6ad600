// @slow
import { describe, expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { mismatch } from '#contract/installation/insides.ts';
import { defaultLimits } from '../../limits.ts';
import { memoise } from '../../memoise.ts';
import { writtenFields } from '../../testing/written-fields.ts';
import { createGoEngine } from '../engine.ts';
import openTransport from './index.ts';

const source = `package solution
import ("context"; "dojo/raft"; "math/rand"; "sync"; "sync/atomic"; "time")
type role int
func (role) String() string { panic("ran") }
type id struct{ node, count int }
type peer struct { next int; owner *node; wake chan int }
type link struct{ next *link }
type wide struct{ id; room [200]byte }
type node struct {
	sync.Mutex
	raft.Persistent
	env raft.Env; held any; timer *time.Timer; ctx context.Context; dice *rand.Rand; stop func()
	state raft.State; role role
	scalars, times, noise, none []any
	votes map[int]struct{}; next map[string]*peer; byID map[id]bool; indirect map[wide]wide
	many map[int]int; loop *link; deep [][][][][]int; endless any; long string; huge []struct{}; shared sync.Map
}
func Start(env raft.Env) raft.Node {
	n := &node{env: env, held: env, ctx: context.Background(), state: raft.Leader, role: 3, loop: &link{}}
	n.Lock()
	n.CurrentTerm, n.Log = 7, []raft.Entry{{Term: 4}}
	count := &atomic.Int64{}
	count.Add(5)
	n.scalars = []any{true, int8(-1), uint16(2), int32(-3), uint64(1<<64 - 1), float32(0.1), 2.5, 1 - 2i, "é\\n", count, [1]int{6}}
	n.times = []any{150 * time.Millisecond, time.Now().Add(1500 * time.Millisecond), time.Unix(3661, 0), time.Time{}}
	n.noise = []any{make(chan int), func() {}, &n.Mutex}
	n.none = []any{nil, (*id)(nil), map[int]int(nil), []int(nil), map[int]int{}}
	n.votes = map[int]struct{}{10: {}, 9: {}, -1: {}}
	n.next = map[string]*peer{"b": {next: 2, owner: n}, "a": {next: 1, owner: n}}
	n.byID = map[id]bool{{10, 1}: true, {2, 5}: false}
	n.indirect = map[wide]wide{{id: id{1, 2}}: {id: id{3, 4}}}
	n.many = map[int]int{}
	for key := range 5000 { n.many[key] = key }
	for key := 45; key < 5000; key++ { delete(n.many, key) }
	n.loop.next, n.endless = n.loop, &n.endless
	n.deep = [][][][][]int{{{{{1}}}}}
	for range 500 { n.long += "é" }
	n.huge = make([]struct{}, 1<<40)
	return n
}
func (n *node) Receive(int, raft.Message) { n.role++; panic("gone") }
func (n *node) Status() raft.Status { return raft.Status{} }`;

const compile = memoise(async () => {
  const kata = suiteFiles().find(({ slug }) => slug === 'raft-election')!;
  const engine = createGoEngine(defaultLimits, 1);
  const admission = await engine.admit({ kata, language: 'go', source, exports: { Node: 'class' } });
  if (admission.kind !== 'admitted' || admission.program.kind !== 'compiled')
    throw new Error(JSON.stringify(admission));
  return Uint8Array.from(Buffer.from(admission.program.module, 'base64')).buffer;
});

async function started() {
  const transport = openTransport({ bytes: await compile(''), limits: defaultLimits });
  transport.load({});
  const channel = transport.open(() => undefined);
  channel.turn(['start', 0, 1, 1_735_689_600_000, true]);
  return channel;
}

describe('a Go node’s fields @go', () => {
  test('Go keeps each kind of value where the judge reads it', async () => {
    const channel = await started();
    channel.turn(['boot', 0, 0, [1, 2], null]);
    const found = writtenFields(channel.fields!(0));
    expect(found, mismatch('Go', 'its values at the offsets in heap.ts', 'others')).toEqual({
      CurrentTerm: '7',
      VotedFor: '0',
      Log: '[Entry(Term: 4)]',
      state: 'Leader',
      role: '3',
      scalars: '[true, -1, 2, -3, 18446744073709551615, 0.1, 2.5, (1-2i), "é\\n", 5, [6]]',
      times: '[150ms, 00:00:01.500, 01:01:01.000, time.Time{}]',
      noise: '[<chan>, <func>, <sync.Mutex>]',
      none: '[nil, nil, nil, [], {}]',
      votes: '{-1, 9, 10}',
      next: '{"a": peer(next: 1), "b": peer(next: 2)}',
      byID: '{{2 5}: false, {10 1}: true}',
      indirect: expect.stringMatching(/^\{\{1 2 \[0 0 .*…\]\}: wide\(node: 3, count: 4, room: \[0, .*\+160\]\)\}$/),
      many: expect.stringMatching(/^\{0: 0, 1: 1, .*, 39: 39, \+5\}$/),
      loop: 'link(next: ...)',
      deep: '[[[[!large]]]]',
      endless: '!large',
      long: `"${'é'.repeat(78)}…`,
      huge: expect.stringMatching(/\+1099511627736\]$/),
      shared: '!hidden',
    });
  });

  test('a life has fields from its node’s start until it is closed, even after a panic', async () => {
    const channel = await started();
    expect(channel.fields!(0)).toBeUndefined();
    channel.turn(['boot', 0, 0, [1, 2], null]);
    expect(() => channel.turn(['receive', 0, 1, 'RequestVoteReply', 0, true])).toThrow('gone');
    expect(writtenFields(channel.fields!(0))).toMatchObject({ role: '4' });
    channel.close();
    expect(channel.fields!(0)).toBeUndefined();
  });
});
