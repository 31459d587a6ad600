// @slow
/** Values on their whole way through each language's driver. suite/play/carried.test.ts has the judge's own part. */
import { afterAll, describe, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import type { Language } from '#contract/language/languages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { described } from './suite/testing/toy.ts';

/** A node shows a value beside the JSON that it expects the suite to read. It owes one output per request. */
const description = described({
  slug: 'values',
  nodes: { min: 1, max: 1 },
  operations: { play: { arguments: { seed: 'integer' }, reply: 'json' } },
  outputs: { show: { arguments: { value: 'json', expected: 'string' } } },
  faults: ['restarts'],
});
const suite = `
import { defineSuite } from 'quorum-dojo/kit';

export default defineSuite({
  request: ({ random }) => ({ operation: 'play', seed: random.between(1, 1e9) }),
  eventually: {
    fine({ requests, replies, outputs, crashes }) {
      const odd = outputs.find(({ value, expected }) => JSON.stringify(value) !== expected);
      if (odd) return 'Got ' + JSON.stringify(odd.value) + ' for ' + odd.expected;
      if (crashes.length === 0 && outputs.length < requests.length) return 'An output is missing';
      return replies.some(({ value }) => JSON.stringify(value) !== '{"ok":true}') && 'A reply is wrong';
    },
  },
});`;

const judge = judgeWith({ katas: [judgedFolder(description, suite)], forAuthor: true });
afterAll(() => judge.close());

const grade = (language: Language, source: string, schedules = 3) =>
  judge.grade({ kata: 'values', language, source, seed: 1, schedules });
const schedules = byDepth(20, 500);
const remark = (words: string, line: number) => ({ message: expect.stringContaining(words), line });

describe('JavaScript', () => {
  /** `play` is on line 4, and `receive` on line 5. */
  const node = (play: string, receive = '') => `class Sum { #value = 1; get value() { return this.#value; } }
export class Node {
  constructor(env) { this.env = env; }
  play(request) { const { env } = this; ${play} }
  receive(from, message) { const { env } = this; ${receive} }
}`;

  test('toJSON serves messages, saved states, replies and outputs', async () => {
    const play = `const ok = new (class { #ok = true; toJSON() { return { ok: this.#ok }; } })();
      env.disk.save(ok); env.send(env.id, [ok, env.disk.load()]); env.reply(request, ok); env.show(ok, '{"ok":true}');`;
    const verdict = await grade('javascript', node(play, `env.show(message, '[{"ok":true},{"ok":true}]');`));
    expect(verdict).toMatchObject({ kind: 'passed' });
  });

  test.each([
    ['The message', `env.send(env.id, new Sum())`],
    ['The saved state', `env.disk.save({ sum: new Sum() })`],
    ['The reply', `env.reply(request, new Sum())`],
    ['An output’s argument', `env.show([new Sum()], '')`],
  ])('a failing verdict names a change to %s, at its line', async (what, play) => {
    const remarks = [remark(`${what} holds an instance of Sum, which arrives as a plain object`, 4)];
    // A `try` keeps a program out of the warm isolate.
    for (const source of [node(play), node(`try { ${play} } finally {}`)])
      expect(await grade('javascript', source)).toMatchObject({ kind: 'failed', remarks });
  });

  test('a crash names the change too, in a verdict and in a run', async () => {
    const source = node('env.send(env.id, Object.assign([], { sum: 1 }))', 'message.sum.toFixed();');
    const crashed = { kind: 'crashed', line: 5, remarks: [remark('an array with the named property "sum"', 4)] };
    expect(await grade('javascript', source)).toMatchObject(crashed);
    expect(await judge.run({ kata: 'values', language: 'javascript', source, seed: 1 })).toMatchObject(crashed);
  });

  test('a failing verdict says that a Date arrives as its JSON', async () => {
    const remarks = [remark('an instance of Date, which arrives as the JSON that its toJSON() returns', 4)];
    expect(await grade('javascript', node('env.send(env.id, [new Date(5)])'))).toMatchObject({
      kind: 'failed',
      remarks,
    });
  });

  test('a counterexample that is too long to observe names the change too', async () => {
    const flood = 'const tick = () => env.setTimer(0.05, tick); if (!this.ticks) this.ticks = tick();';
    const verdict = await grade('javascript', node(`env.send(env.id, new Sum()); ${flood}`), 1);
    expect(verdict).toMatchObject({ kind: 'failed', remarks: [remark('an instance of Sum', 4)] });
  });

  test('a verdict says nothing of values that arrive whole', async () => {
    const verdict = await grade('javascript', node('env.send(env.id, { a: [1, { b: null }], c: undefined })'));
    expect(verdict.kind).toBe('failed');
    expect(verdict).not.toHaveProperty('remarks');
  });
});

describe('Python', () => {
  test('random messages and saved states arrive as Python’s own JSON brings them', async () => {
    const source = `import collections, enum, json, random

Level = enum.IntEnum("Level", "LOW")
SCALARS = [None, True, 0, -7, 2**53 + 1, -(2**1024), 2.0, -0.0, 0.1, 2.8e16, 1e-7, 1e300, "", "é😀\\n\\"\\ud800", Level.LOW]

def value_from(draw, depth):
    if depth == 0 or draw.random() < 0.3:
        return draw.choice(SCALARS)
    keys = draw.sample(["10", "9", "2", "b", "a", "-1", "__proto__", "toJSON", "é"], draw.randrange(5))
    kind = draw.choice([dict, dict, collections.OrderedDict, list, tuple])
    members = {key: value_from(draw, depth - 1) for key in keys}
    return kind(members if issubclass(kind, dict) else members.values())

class Node:
    def __init__(self, env):
        self.env = env
        self.expected = []

    def play(self, request, seed):
        draw = random.Random(seed)
        for _ in range(5):
            value = value_from(draw, 3)
            expected = repr(json.loads(json.dumps(value)))
            self.env.disk.save(value)
            assert repr(self.env.disk.load()) == expected, expected
            self.env.send(self.env.id, [value, expected])
        self.env.reply(request, {"ok": True})

    def receive(self, sender, message):
        assert repr(message[0]) == message[1], message
        self.env.show(2.0, "2")
`;
    expect(await grade('python', source, schedules)).toMatchObject({ kind: 'passed' });
  });

  test('a failing verdict names an integer that an output rounds, at its line', async () => {
    const source = `class Node:
    def __init__(self, env): self.env = env
    def play(self, request, seed): self.env.show([2**53 + 1], "[9007199254740993]")
    def receive(self, sender, message): pass
`;
    const remarks = [remark('9007199254740993 arrives rounded to 9007199254740992', 3)];
    expect(await grade('python', source)).toMatchObject({ kind: 'failed', remarks });
  });
});

describe('Go', () => {
  /** `Play` is on line 6. */
  const node = (play: string, rest: string) => `package solution
import (values "dojo/valueskata"; "errors"; "fmt"; "math"; "math/rand"; "time")
var _, _, _, _, _ = errors.New, fmt.Sprint, math.Pi, rand.New, time.Now
type Node struct{ env values.Env }
func NewNode(env values.Env) values.Node { return &Node{env} }
func (n *Node) Play(request int, seed int) { env := n.env; ${play} }
${rest}`;
  const deaf = 'func (n *Node) Receive(from int, message any) {}';

  test('random messages and saved states arrive equal, with their unexported fields @go', async () => {
    const play = `draw := rand.New(rand.NewSource(int64(seed)))
      sent := letter{value: valueFrom(draw, 3)}
      sent.expected = fmt.Sprintf("%#v", sent.value)
      var loaded letter
      env.Save(sent); env.Load(&loaded); env.Send(env.ID(), sent); env.Send(env.ID(), loaded)
      env.Reply(request, struct{ ok bool }{true})`;
    const rest = `type letter struct { value any; expected string }
type record struct { small float32; Large uint64; byID map[int]any; bytes []byte }
func valueFrom(draw *rand.Rand, depth int) any {
  scalars := []any{nil, true, -7, int64(math.MinInt64), 2.0, math.Copysign(0, -1), 2.8e16, 1e-7, "é😀\\n<", []int(nil), []string{}}
  if depth == 0 { return scalars[draw.Intn(len(scalars))] }
  inner := func() any { return valueFrom(draw, draw.Intn(depth)) }
  switch draw.Intn(3) {
  case 0: return []any{inner(), inner()}
  case 1: return map[string]any{"10": inner(), "9": inner(), "type": inner(), "const": inner()}
  }
  return record{draw.Float32(), draw.Uint64(), map[int]any{-1: inner()}, []byte{255}}
}
func (n *Node) Receive(from int, message any) {
  got := message.(letter)
  if arrived := fmt.Sprintf("%#v", got.value); arrived != got.expected { panic(arrived + " for " + got.expected) }
  n.env.Show(nil, "null")
}`;
    expect(await grade('go', node(play, rest), schedules)).toMatchObject({ kind: 'passed' });
  });

  const types = `type item struct { name string; count int }
type mixed struct { Item item; cache int }
type tagged struct { Item item \`json:"item"\`; Empty string \`json:"empty,omitempty"\`; cache int }
type outer struct { item; next *outer; skipped int \`json:"-"\`; renamed int \`json:"other"\` }
type own struct{ hidden int }
func (own) MarshalJSON() ([]byte, error) { return []byte(\`"own"\`), nil }
type handle struct { id int; stop func() }
type ring struct { next *ring }
func loop() *ring { one := &ring{}; one.next = one; return one }
${deaf}`;
  const a = '{"name":"a","count":1}';
  const outputs = [
    ['item{"a", 1}', a],
    ['[]any{&item{"a", 1}, nil, 2}', `[${a},null,2]`],
    ['map[int]item{7: {"a", 1}}', `{"7":${a}}`],
    ['map[string]any{"<é": [1]item{{"a", 1}}}', `{"<é":[${a}]}`],
    ['tagged{Item: item{"a", 1}, cache: 2}', `{"item":${a}}`],
    ['mixed{item{"a", 1}, 2}', `{"Item":${a}}`],
    ['outer{item: item{"a", 1}, renamed: 2}', '{"name":"a","count":1,"next":null,"other":2}'],
    ['struct{ own own; at time.Time }{at: time.Unix(0, 0).UTC()}', '{"own":"own","at":"1970-01-01T00:00:00Z"}'],
    ['handle{id: 1}', '{"id":1}'],
    ['loop()', '{}'],
    ['[]item(nil)', '[]'],
  ];

  test('an output keeps its unexported fields, and is otherwise as encoding/json writes it @go', async () => {
    const play = outputs.map(([value, expected]) => `env.Show(${value}, \`${expected}\`)`).join('; ');
    expect(await grade('go', node(play, types))).toMatchObject({ kind: 'passed' });
  });

  test('a failing verdict names what an output or a reply loses, at its line @go', async () => {
    const losing = (...values: string[]) =>
      grade('go', node(values.map((one) => `env.Show(${one}, "")`).join('; '), types));
    expect(await losing('mixed{}', 'handle{}', 'loop()')).toMatchObject({
      kind: 'failed',
      remarks: [remark('unexported field cache', 6), remark('unexported field stop', 6), remark('too large', 6)],
    });
    expect(await losing('errors.New("a")', 'int64(1<<53 + 1)')).toMatchObject({
      kind: 'failed',
      remarks: [remark('errors.errorString', 6), remark('9007199254740993 arrives rounded', 6)],
    });
  });
});
