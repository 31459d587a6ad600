import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import type { Frame, Value } from '#contract/judge/program-protocol.ts';
import { defaultLimits } from '../../limits.ts';
import { writtenFields } from '../../testing/written-fields.ts';
import { ensureImages, imageFilesOf } from '../image/images.ts';
import openTransport from './index.ts';
import { fieldsIn } from './read-fields.ts';

const raft = suiteFiles().find(({ slug }) => slug === 'raft-election')!.python!;
await ensureImages(suiteFiles().flatMap(({ python }) => python ?? []));
const module = new WebAssembly.Module(readFileSync(imageFilesOf(raft).module));
const image = Uint8Array.from(readFileSync(imageFilesOf(raft).image)).buffer as unknown as SharedArrayBuffer;

/** Boots a node that has these values as fields. It sends the list `ran` in its next event. */
function boot(top: string, values: Record<string, string>) {
  const source = `ran = []
${top}
class Node(Base):
    def __init__(self, env):
        self.env = env
${Object.entries(values)
  .map(([name, value]) => `        self.${name} = ${value}`)
  .join('\n')}
    def start(self): ran.clear()
    def receive(self, sender, message): self.env.send(ran, None)
    id = current_term = voted_for = state = log = None`;
  const transport = openTransport({ module, image, source, own: [], limits: defaultLimits });
  expect(transport.load({ Node: 'class' })).toBeUndefined();
  const calls: Frame[] = [];
  const channel = transport.open((call) => void calls.push(call));
  channel.turn(['start', 0, 1, 0, true]);
  channel.turn(['boot', 0, 0, [1, 2], null]);
  expect(calls.find(([name]) => name === 'failed')).toBeUndefined();
  return { channel, calls, transport };
}

test('the judge writes a node’s fields as Python does, and leaves out what it handed over', () => {
  const top = `import enum, typing, types
from collections import Counter, defaultdict, deque
from dataclasses import dataclass
from raft_election import LogEntry
class Role(enum.IntEnum): LEADER = 2
class Pair(typing.NamedTuple):
    left: int
    right: int
@dataclass(slots=True)
class Peer:
    next: int
    match: int
    node: object = None
class Base:
    __slots__ = ("slot", "unset")
    @property
    def majority(self): return 2`;
  const cases = {
    slot: ['1', '1'],
    scalars: ['[None, True, 3.0, -(2**60), "it\'s", b"a"]', `[None, True, 3.0, -1152921504606846976, "it's", b'a']`],
    votes: ['{10, 9, -1}', '{-1, 9, 10}'],
    seen: ['frozenset({(2, "b"), (10, "a")})', "frozenset{tuple[2, 'b'], tuple[10, 'a']}"],
    by_pair: ['{(1, 2): [], (3,): {}, "a": set()}', "{(1, 2): [], (3,): {}, 'a': {}}"],
    kinds: [
      '[deque([1]), defaultdict(list, a=[]), Counter("aa")]',
      "[deque[1], defaultdict{'a': []}, Counter{'a': 2}]",
    ],
    role: ['Role.LEADER', 'Role.LEADER'],
    pair: ['Pair(1, 2)', 'Pair(left: 1, right: 2)'],
    peer: ['Peer(2, 1, self)', 'Peer(next: 2, match: 1)'],
    entries: ['[LogEntry(4), types.SimpleNamespace(a=1)]', '[LogEntry(term: 4), SimpleNamespace(a: 1)]'],
    others: ['[self.start, Peer, env, iter([])]', '[<function start>, <class Peer>, <Environment>, <list_iterator>]'],
  };
  const column = (at: number) => Object.fromEntries(Object.entries(cases).map(([name, row]) => [name, row[at]!]));
  const { channel } = boot(top, { ...column(0), disk: 'env.disk', send: 'env.send', me: 'self' });
  expect(Object.entries(writtenFields(channel.fields!(0))!)).toEqual([
    ...Object.entries(column(1)),
    ['majority', '!code'],
  ]);
});

test('reading fields runs none of the learner’s code, and stops at cycles and limits', () => {
  const top = `Base = object
def spy(name, result=None): return lambda *_: ran.append(name) or result
hooks = {name: spy(name) for name in "__repr__ __str__ __iter__ __len__ __bool__ __lt__ __getitem__ items keys values".split()}
hooks |= {"__hash__": spy("hash", hash(1)), "__eq__": spy("eq", False)}
class Meta(type):
    __hash__, __eq__, __subclasscheck__ = spy("meta hash", 1), spy("meta eq", False), spy("check", False)
    def __getattribute__(cls, name): return ran.append(name) or type.__getattribute__(cls, name)
def sly(base, *given): return Meta("Sly", (base,), hooks | {"__getattribute__": spy("get")})(*given)
loop = []
loop.append(loop)`;
  const { channel, calls, transport } = boot(top, {
    plain: '[sly(object), sly(int, 5), sly(str, "a"), sly(float, 0.5)]',
    collections: '[sly(list, [1]), sly(dict, {1: 2}), sly(set, [2, 1]), sly(tuple, [1])]',
    keys: '{sly(object): {sly(int, 2), sly(int, 1)}}',
    odd: 'type("Odd", (), {sly(object): 1})()',
    loop: 'loop',
    deep: '[[[[[1]]]]]',
    huge: '10**5000',
    long: '"é" * 10**6',
    many: 'set(range(500, 0, -1))',
    wide: '[[0] * 10**5] * 10**5',
  });
  const fields = writtenFields(channel.fields!(0))!;
  expect(fields).toEqual({
    plain: "[Sly(), 5, 'a', 0.5]",
    collections: '[Sly[1], Sly{1: 2}, Sly{1, 2}, Sly[1]]',
    keys: '{Sly(): {1, 2}}',
    odd: '!code',
    loop: '[...]',
    deep: '[[[[!large]]]]',
    huge: '!large',
    long: `'${'é'.repeat(78)}…`,
    many: expect.stringMatching(/^\{1, 2, .*, 40, \+460\}$/),
    wide: expect.stringMatching(/\[\+100000\], \+99960\]$/),
  });
  expect(channel.fields!(0)).toEqual(channel.fields!(0));
  channel.turn(['receive', 0, 1, 'RequestVoteReply', 0, true]);
  expect(calls.find(([name]) => name === 'send')?.[1]).toEqual([]);
  expect(transport.collapse()).toBeUndefined();
  channel.close();
  expect(channel.fields!(0)).toBeUndefined();
});

const nested = (levels: number): Value => (levels === 0 ? 1 : ['list', '', null, [nested(levels - 1)], 0]);
const full = (item: Value): Value => ['list', '', null, Array<Value>(40).fill(item), 0];

test.each<[string, Value]>([
  ['an unknown kind', ['tree', '', null, [], 0]],
  ['a missing key', ['object', '', [], [1], 0]],
  ['a fraction of an entry', ['list', '', null, [], 0.5]],
  ['a foreign value', Symbol('foreign')],
  ['too many levels', nested(5)],
  ['too many entries', full(full(1))],
])('the judge refuses a field with %s', (_, value) => {
  expect(() => fieldsIn(['done', ['a'], [value]])).toThrow('malformed');
});
