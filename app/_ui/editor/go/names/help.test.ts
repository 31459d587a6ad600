import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { completionsAt, hoverAt, libraryWith, signatureAt } from './help.ts';

const contractOf = (kata: string) => readFileSync(`content/katas/${kata}/api.go`, 'utf8');
const raft = libraryWith(contractOf('raft-election'));
const payments = libraryWith(contractOf('idempotent-payments'));
const clocks = libraryWith(contractOf('logical-clocks'));

/** `‸` marks the caret. */
const at = (marked: string) => [marked.replace('‸', ''), marked.indexOf('‸')] as const;
const offered = (marked: string, library = raft) => completionsAt(...at(marked), library).map(({ name }) => name);

const inNode = (body: string) => `package solution

import (
	"dojo/raft"
	"sync"
)

func (n *Node) Receive(from int, m raft.Message) {
	${body}
	n.persist()
}

type Node struct {
	mu  sync.Mutex
	env raft.Env
	raft.Persistent
	inbox chan raft.RequestVoteReply
	acks  map[int]*raft.AppendEntriesReply // by peer
}

// persist saves the term and the vote.
func (n *Node) persist() {}
`;
const inHandler = (body: string) =>
  `package solution\n\nimport "dojo/payments"\n\nfunc HandlePayment(env payments.Env, req payments.Request) payments.Response {\n\t${body}\n}\n`;

const env = ['ID', 'Peers', 'Send', 'Load', 'Save', 'Random'];
const persistent = ['CurrentTerm', 'VotedFor', 'Log'];
const requestVote = ['Term', 'CandidateID', 'LastLogIndex', 'LastLogTerm', 'GetTerm'];
const voteReply = ['Term', 'VoteGranted', 'GetTerm'];

describe('completions after a dot', () => {
  test('a package offers its exported names under any import name', () => {
    const names = offered(inNode('raft.‸'));
    expect(names).toEqual(expect.arrayContaining(['Env', 'None', 'Leader', 'RequestVote']));
    expect(names).not.toContain('GetTerm');
    expect(offered('package solution\nimport r "dojo/raft"\nvar x []r.‸')).toEqual(names);
    expect(offered('package solution\nimport r "dojo/raft"\nfunc f(e r.Env) { e.‸ }')).toEqual(env);
  });

  test.each([
    ['n.env.‸', env],
    ['n.env.Se‸nd(from, m)', env],
    ['if n.env.‸ {\n}', env],
    ['go func() { defer n.env.‸ }()', env],
    ['m.‸', ['GetTerm']],
    ['n.‸', ['mu', 'env', 'Persistent', 'inbox', 'acks', 'Receive', 'persist', ...persistent]],
    ['n.mu.‸', ['Lock', 'TryLock', 'Unlock']],
    ['n.env.Load().‸', persistent],
    ['saved := n.env.Load()\nsaved.‸', persistent],
    ['var saved = &n.Persistent\nsaved.‸', persistent],
    ['n.Log[len(n.Log)-1].‸', ['Term']],
    ['for _, entry := range n.Log[1:] {\nentry.‸\n}', ['Term']],
    ['log := slices.Clone(n.Log)\nlog[0].‸', ['Term']],
    ['ack, ok := n.acks[from]\nack.‸', ['Term', 'Success', 'GetTerm']],
    ['vote := raft.RequestVote{Term: 1}\nvote.‸', requestVote],
    ['votes := make([]raft.RequestVote, 3)\nvotes[0].‸', requestVote],
    ['if vote, ok := m.(raft.RequestVote); ok && vote.‸ {\n}', requestVote],
    ['if vote, ok := m.(raft.RequestVote); !ok {\n} else if from > 0 {\nvote.‸\n}', requestVote],
    ['select {\ncase reply := <-n.inbox:\nreply.‸\n}', voteReply],
    ['each := func(m raft.RequestVoteReply) bool {\nreturn m.‸\n}', voteReply],
    ['timer := time.AfterFunc(time.Second, func() {})\ntimer.‸', ['C', 'Reset', 'Stop']],
    ['raft.Leader.‸', ['String']],
    ['from.‸', []],
  ])('the editor offers the right members after %j', (body, names) => expect(offered(inNode(body))).toEqual(names));

  test('a type switch gives its variable the type of each case', () => {
    const inCase = (label: string) =>
      offered(inNode(`switch m := m.(type) {\ncase raft.RequestVoteReply:\nm := 1\n${label}\nif m.‸ {\n}\n}`));
    expect(inCase('case raft.RequestVote:')).toEqual(requestVote);
    expect(inCase('case raft.RequestVote, raft.AppendEntries:')).toEqual(['GetTerm']);
    expect(inCase('default:')).toEqual(['GetTerm']);
  });

  test('a variable goes out of scope at the end of its block', () => {
    expect(offered(inNode('if m, ok := m.(raft.RequestVote); ok {\nm := n.env\n}\nm.‸'))).toEqual(['GetTerm']);
  });

  test.each([
    ['env.Store.‸', ['Insert', 'Get', 'Update', 'CompareAndSwap', 'Delete']],
    ['req.Body.‸', ['Amount', 'Currency', 'CardToken']],
    ['req.Header.‸', ['Get']],
    ['record, found, err := env.Store.Get("key")\nrecord.Response.‸', ['Status', 'Body']],
    ['_, err := env.Processor.Charge(req.Body, "")\nerr.‸', ['Error']],
  ])('the editor offers the payments contract’s members after %j', (body, names) =>
    expect(offered(inHandler(body), payments)).toEqual(names),
  );

  test('a struct offers the fields of its embedded struct', () => {
    const source = 'package solution\nfunc Verify(a, trace []clocks.Event) {\n\ta[0].‸\n}';
    expect(offered(source, clocks)).toEqual(['Process', 'Kind', 'MessageID', 'Stamp', 'Lamport', 'Vector']);
  });

  test('a value of an unknown type gets every member, and an unknown package none', () => {
    expect(offered(inNode('mystery().‸'))).toEqual(expect.arrayContaining(['VoteGranted', 'Send', 'persist']));
    expect(offered('package solution\nimport "bytes"\nvar x = bytes.‸')).toEqual([]);
    expect(offered(inNode('bytes.‸'))).toEqual([]);
  });

  test('a value from an unknown package gets none of the learner’s own members', () => {
    expect(offered(inNode('saved := n.env.Load()\nsaved.‸'), libraryWith(''))).toEqual([]);
  });

  test.each([
    ['package solution\n', 'package solution\n\nimport "time"\n'],
    ['package solution\nimport "sync"\n', 'package solution\nimport "sync"\nimport "time"\n'],
    ['package solution\nimport (\n\t"sync"\n)\n', 'package solution\nimport (\n\t"time"\n\t"sync"\n)\n'],
    ['package solution\nimport "time"\n', 'package solution\nimport "time"\n'],
  ])('completing a package’s name adds its import to %j', (heading, expected) => {
    const { offset, text } = completionsAt(...at(`${heading}var d = time.‸`), raft)[0]!.adds ?? { offset: 0, text: '' };
    expect(heading.slice(0, offset) + text + heading.slice(offset)).toBe(expected);
  });
});

describe('completions in a composite literal', () => {
  test('a struct literal offers its remaining fields as keys', () => {
    const found = completionsAt(...at(inNode('n.env.Send(from, raft.RequestVoteReply{Term: 1, ‸})')), raft);
    expect(found).toMatchObject([{ name: 'VoteGranted', isKey: true }]);
    expect(offered(inNode('_ = &raft.Status{\nState: raft.Leader,\n‸\n}'))).toEqual(['Persistent']);
    expect(offered(inNode('_ = raft.Status{Persistent: raft.Persistent{‸}}')).slice(0, 3)).toEqual(persistent);
  });

  test('a literal’s element gets completions without naming its type', () => {
    const source =
      'package solution\nvar FailureModes = []payments.FailureMode{\n\t{},\n\t{Fault: "", Charges: 1, ‸},\n}';
    expect(offered(source, payments)).toEqual(['Response', 'RetryResponse', 'Because']);
  });

  test('a field’s value and a function’s body get the names in scope, nearest first', () => {
    expect(offered(inNode('_ = raft.RequestVote{Term: ‸}')).slice(0, 3)).toEqual(['m', 'from', 'n']);
    expect(offered(inHandler('‸'), payments).slice(0, 2)).toEqual(['req', 'env']);
  });
});

test.each(['// see raft.‸', '_ = "raft.‸"', '_ = `\nraft.‸`', '/* n.‸ */', '_ = 1.‸', 'var ti‸'])(
  '%j gets no completions',
  (body) => {
    expect(offered(inNode(body))).toEqual([]);
  },
);

test('an unclosed bracket does not spoil completions in later functions', () => {
  expect(offered(inNode('if from > 0 {\nn.env.Send(from, n.env.‸'))).toEqual(env);
});

test('a hover shows the declaration and its comment', () => {
  const hover = (body: string) => hoverAt(...at(inNode(body)), raft);
  expect(hover('n.env.S‸ave(n.Persistent)')).toMatchObject({
    text: 'func Save(p Persistent)',
    doc: expect.stringMatching(/^Save replaces the saved state/),
  });
  expect(hover('_ = raft.N‸one')).toMatchObject({ text: 'const None = -1', doc: expect.stringContaining('not voted') });
  expect(hover('_ = raft.Persistent{V‸otedFor: 1}')).toMatchObject({
    text: 'VotedFor int',
    doc: "a node's id, or None",
  });
  expect(hover('_ = raft.E‸ntry{}')?.text).toBe('type Entry struct {\n\tTerm int\n}');
  expect(hover('_ = r‸aft.None')?.doc).toMatch(/^Package raft is the contract of Raft leader election: /);
  expect(hover('n.p‸ersist()')?.doc).toBe('persist saves the term and the vote.');
  expect(hover('log := n.Log\n_ = l‸og')?.text).toBe('var log []raft.Entry');
  expect(hover('‸m := 1')).toBeUndefined();
  expect(hover('// n.e‸nv')).toBeUndefined();
});

test('a call shows its signature, and which argument is next', () => {
  expect(signatureAt(...at(inHandler('env.Store.Update(req.Header.Get("a"), ‸)')), payments)).toMatchObject({
    parameters: ['key string', 'r Record'],
    results: ['updated bool', 'err error'],
    active: 1,
  });
  expect(signatureAt(...at(inNode('time.AfterFunc(1, func() { ‸ })')), raft)).toBeUndefined();
});

test('Go’s help survives half-typed sources and recursive types', () => {
  const source = inNode(
    'switch m := m.(type) {\ncase raft.RequestVote:\nfor i := 0; i < 3; i++ { go func(a, b int) (c []int) { x := <-n.inbox }() }\n}',
  ).concat(
    'type A B\ntype B A\ntype C struct{ *C; A }\nconst (\n\tx = iota\n\ty\n)\nvar z, w = C{}, map[int]A{1: {}}\nvar v = z.C.A.b',
  );
  const helps = [completionsAt, hoverAt, signatureAt];
  for (let offset = 0; offset <= source.length; offset++)
    expect(() => helps[offset % helps.length]!(source.slice(0, offset + 1), offset, raft)).not.toThrow();
});
