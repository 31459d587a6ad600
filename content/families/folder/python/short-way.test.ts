// @slow
/** `send` and `receive` have a short way for their usual arguments. A program must not be able to tell it from the general one. */
import { afterAll, expect, test } from 'vitest';
import { judgedFolder } from '#content/kata-files/judged-folder.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { judgeWith } from '#grader/sandbox/testing/shared-judge.ts';
import { described } from '../suite/testing/toy.ts';

const description = described({
  slug: 'ways',
  nodes: { min: 2, max: 2 },
  operations: { play: { arguments: { seed: 'integer' }, reply: 'null' } },
});
const suite = `
import { defineSuite } from 'quorum-dojo/kit';

export default defineSuite({
  request: ({ random }) => ({ operation: 'play', seed: random.between(1, 1e9) }),
  eventually: { fine: () => undefined },
});`;

const judge = judgeWith({ katas: [judgedFolder(description, suite)], forAuthor: true });
afterAll(() => judge.close());

async function grade(source: string, schedules = 3) {
  const verdict = await judge.grade({ kata: 'ways', language: 'python', source, seed: 1, schedules });
  return { ...verdict, elapsedMs: 0 };
}

test('both ways refuse the same random messages in the same words, and deliver the others alike', async () => {
  // A subclass of int as the receiver leads to the general way.
  const source = `import dataclasses, enum, json, random

class Id(int): pass

KEYS = ["a", "v1", "7", "-1", "1e+16", "true", "null", "type", 'x"1', "é", "\\ud800", enum.StrEnum("Kind", "ack").ack]
ODD_KEYS = [0, 12, -3, 2**70, 0.5, -0.0, 1e16, 1e-7, True, False, None, Id(4), (1, 2), b"a"]
SCALARS = [None, True, -7, 2**70, 2.0, "", "7", '"7":', "é😀\\ud800", "x" * 1_500]
ODD_SCALARS = [float("nan"), float("-inf"), {1}, b"a", dataclasses.make_dataclass("Ack", [])(), len]

def message_from(draw, depth, odd):
    def one_of(usual, unusual):
        if draw.random() > 0.04:
            return draw.choice(usual)
        odd.append(True)
        return draw.choice(unusual)

    def value():
        if depth == 0 or draw.random() < 0.5:
            return one_of(SCALARS, ODD_SCALARS)
        inner = message_from(draw, depth - 1, odd)
        return draw.choice([inner, [inner], (1, inner)])

    keys = {one_of(KEYS, ODD_KEYS): None for _ in range(draw.randrange(4))}
    return {key: value() for key in keys}

class Node:
    def __init__(self, env):
        self.env = env

    def refusal(self, to, message):
        try:
            self.env.send(to, message)
        except Exception as error:
            return repr(error)

    def play(self, request, seed):
        draw = random.Random(seed)
        for _ in range(10):
            odd = []
            value = message_from(draw, 2, odd)
            message = {"value": value, "expected": None if odd else repr(json.loads(json.dumps(value)))}
            refusals = {self.refusal(to, message) for to in (self.env.id, Id(self.env.id), *self.env.peers)}
            assert len(refusals) == 1 and (None in refusals) != bool(odd), (refusals, value)
        self.env.reply(request, None)

    def receive(self, sender, message):
        assert repr(message["value"]) == message["expected"], message
`;
  expect(await grade(source, byDepth(20, 500))).toMatchObject({ kind: 'passed' });
});

/** `play` is on line 3, and `receive` begins on line 4. */
const node = (play: string, receive = 'def receive(self, sender, message): pass') => `class Node:
    def __init__(self, env): self.env = env
    def play(self, request, seed): env = self.env; ${play}; env.reply(request, None)
    ${receive}
`;

test('a key that is no str is refused even just after the same JSON was sent', async () => {
  expect(await grade(node('env.send(env.id, {"1": 1}); env.send(env.id, {1: 1})'))).toMatchObject({
    kind: 'crashed',
    error: expect.stringContaining('must be a str, not an int'),
    line: 3,
  });
});

test.each(['True', '-1', '255', '256', '0.5', '"0"', 'None'])(
  'both ways give the same verdict for %s as the receiver',
  async (to) => {
    const short = await grade(node(`env.send(${to}, {"a": 1})`));
    expect(short).toMatchObject({ kind: 'crashed', line: 3 });
    expect(short).toEqual(await grade(node(`env.send(${to}, type("Message", (dict,), {})(a=1))`)));
  },
);

test.each([
  ['replaces itself', 'def NAME(self, one, other): self.NAME = lambda *_: 1 / 0', 'ZeroDivisionError'],
  ['hides itself', 'def NAME(self, one, other): self.NAME = 5', 'hides its NAME() method'],
  ['deletes itself', 'def NAME(self, one, other): del Node.NAME', "no attribute 'NAME'"],
  ['is async', 'async def NAME(self, one, other): pass', 'NAME() returned a coroutine'],
  ['yields', 'def NAME(self, one, other): yield', 'NAME() returned a generator'],
  ['lacks a parameter', 'def NAME(self, one): pass', 'takes 2 positional arguments but 3 were given'],
  ['never stops calling itself', 'def NAME(self, *given): self.NAME(*given)', 'RecursionError'],
])('receive fails as an operation does if it %s', async (_, method, words) => {
  async function crash(name: string, other: string) {
    const verdict = await grade(`class Node:
    def __init__(self, env): env.send(env.id, {}); env.send(env.id, {})
    def ${other}(self, one, other): pass
    ${method.replaceAll('NAME', name)}
`);
    return verdict.kind === 'crashed' && { error: verdict.error.replaceAll(name, 'NAME'), line: verdict.line };
  }
  const short = await crash('receive', 'play');
  expect(short).toMatchObject({ error: expect.stringContaining(words) });
  expect(short).toEqual(await crash('play', 'receive'));
});

test('receive may return something', async () => {
  const source = node('env.send(env.id, {})', 'def receive(self, sender, message): return 5');
  expect(await grade(source)).toMatchObject({ kind: 'passed' });
});

test('a program that may compare numbers with `is` gets equal numbers as other objects', async () => {
  const sent = '{"a": 7, "b": [7, {"c": 7}], "others": [0, 256, 257, -1, 2**70, 7.0, True, "7"]}';
  const receive = `def receive(self, sender, message):
        assert repr(message) == repr(${sent}), message
        one, (two, inner) = message["a"], message["b"]
        assert one is not two and two is not inner["c"]`;
  expect(await grade(node(`env.send(env.id, ${sent})`, receive))).toMatchObject({ kind: 'passed' });
});
