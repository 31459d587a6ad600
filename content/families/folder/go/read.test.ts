/** read.go against fill.go, and both against the release, on seeded types and values. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { described } from '../suite/testing/toy.ts';
import { randomTypes, randomTypesImports } from './testing/random-types.ts';

const description = described({
  slug: 'types',
  nodes: { min: 1, max: 1 },
  operations: { play: { arguments: { seed: 'integer' } } },
  outputs: { arrived: {} },
  faults: ['restarts'],
});
const suite = `
import { defineSuite } from 'quorum-dojo/kit';

export default defineSuite({
  request: ({ random }) => ({ operation: 'play', seed: random.between(1, 1e9) }),
  eventually: { fine: ({ requests, outputs, crashes }) => crashes.length === 0 && outputs.length < requests.length && 'Too few' },
});`;

const judge = judgeWith({ katas: [...suiteFiles(), judgedFolder(description, suite)], forAuthor: true });
afterAll(() => judge.close());

const program = (typesSeed: number, methods: string): string => `package solution
import (kata "dojo/typeskata"; ${randomTypesImports.map((path) => `"${path}"`).join('; ')})
type Node struct{ env kata.Env; received int }
func NewNode(env kata.Env) kata.Node { return &Node{env: env} }
func (n *Node) Play(seed int) {
	draws = rand.New(rand.NewSource(int64(seed)))
	for range 10 { partsLeft = 12; n.try(drawAny()) }
}
${methods}
${randomTypes(typesSeed, 24)}`;

const typesSeeds = Array.from({ length: byDepth(1, 40) }, (_, index) => index + 1);

test.each(typesSeeds)('values of the types of seed %i arrive equal, whichever way reads them @go', async (seed) => {
  const methods = `type letter struct { value any; expected string }
// Its map leaves this one to fill.go, once read.go has read the letter.
type parcel struct { letter; stamps map[int]bool }
func (n *Node) try(value any) {
	sent := letter{value, showAny(value)}
	n.env.Send(n.env.ID(), sent)
	n.env.Send(n.env.ID(), &parcel{sent, map[int]bool{}})
	var loaded letter
	n.env.Save(sent)
	n.env.Load(&loaded)
	n.Receive(0, loaded)
}
func (n *Node) Receive(from int, message any) {
	got, isLetter := message.(letter)
	if !isLetter { got = message.(*parcel).letter }
	if arrived := showAny(got.value); arrived != got.expected { panic(arrived + " for " + got.expected) }
	// Each of a request's ten values comes three times.
	if n.received++; n.received%30 == 0 { n.env.Arrived() }
}`;
  const source = program(seed, methods);
  const verdict = await judge.grade({ kata: 'types', language: 'go', source, seed, schedules: 20 });
  expect(verdict, JSON.stringify(verdict).slice(0, 1_000)).toMatchObject({ kind: 'passed' });
});

// These hashes come from a driver that read every message through fill.go. If a change to the schedules moves them, first
// show with `compare-verdicts` that the driver alone does not.

test.each([
  [1, '784523dd7baf74ee'],
  [2, '71f48ab5567257e3'],
  [3, 'cb32354f269b31d8'],
])('the types of seed %i keep their values, refusals, maps’ orders and random numbers @go', async (seed, hash) => {
  const methods = `func (n *Node) try(value any) {
	n.env.Send(n.env.ID(), value)
	defer func() { fmt.Println(recover(), rand.Int()) }()
	n.env.Save(value)
	fmt.Println(loads[draws.Intn(len(loads))](n.env.Load))
}
func (n *Node) Receive(from int, message any) { fmt.Println(showAny(message), walked.Sum32(), rand.Int()) }`;
  const report = await judge.run({ kata: 'types', language: 'go', source: program(seed, methods), seed });
  expect(report.console).toContain('does not fit');
  expect(createHash('sha256').update(report.console).digest('hex').slice(0, 16)).toBe(hash);
});

test('a register that ranges over a map of its peers keeps its trace @go', async () => {
  const source = readFileSync('content/katas/quorum-register/solutions/rounds.go', 'utf8').replace(
    'for _, peer := range n.env.Peers() {',
    'peers := map[int]bool{}; for _, peer := range n.env.Peers() { peers[peer] = true }; for peer := range peers {',
  );
  const verdict = await judge.grade({ kata: 'quorum-register', language: 'go', source, seed: 1, schedules: 30 });
  expect(verdict).toMatchObject({ kind: 'passed', traceHash: '38763c32376ccdcd' });
});
