// @slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sample } from '#contract/testing/depth.ts';
import { judge } from '../testing/shared-judge.ts';

const nodeOf = (top: string, start: string): string => `${top}
class Node:
    def __init__(self, environment):
        self.env, self.id, self.current_term, self.voted_for = environment, environment.id, 0, None
        self.state, self.log = "Follower", []
        saved = environment.disk.load()
        if saved:
            self.current_term, self.voted_for, self.log = saved.current_term, saved.voted_for, saved.log
    def receive(self, sender, message):
        pass
    def start(self):
        ${start.replaceAll('\n', '\n        ')}
`;
const figureTwo = readFileSync('content/katas/raft-election/solutions/figure-two.py', 'utf8');
function rightNodeOf(top: string, start: string): string {
  const [before, after] = figureTwo.split('def start(self) -> None:') as [string, string];
  return `${top}\n${before}def start(self) -> None:${`\n${start}`.replaceAll('\n', '\n        ')}${after}`;
}
const request = (source: string) => ({ kata: 'raft-election', language: 'python', source, seed: 1 }) as const;

/** Each changes its module in a way that lending an instance again could miss, and raises if it finds the change. */
const changes = {
  'a global': ['seen = 0', 'global seen\nassert not seen\nseen = 1'],
  'a move between lists': ['free, used = [1], []', 'used.append(free.pop())'],
  'a dict’s key': ['table = {"a": 1}', 'table["b"] = table.pop("a")'],
  'a mutable default': ['def note(seen=[]):\n    assert not seen\n    seen.append(1)', 'note()'],
  'a class attribute': ['class A:\n    n = 0', 'assert not A.n\nA.n = 1'],
  'a class’s name': ['class A: pass', 'assert A.__name__ == "A"\nsetattr(A, "__name__", "B")'],
  'an attribute’s name': ['class A: pass\na = A()\na.x = 1', 'a.y = a.x\ndel a.x'],
  'a slot': ['class A:\n    __slots__ = ("x", "y")\na = A()\na.x = 1', 'a.y = a.x\ndel a.x'],
  'an enum member': ['from enum import Enum\nclass E(Enum):\n    A = 1', 'assert not hasattr(E.A, "x")\nE.A.x = 1'],
  'a closure': [
    'def make():\n    n = 1\n    def f():\n        nonlocal n\n        n -= 1\n        return n\n    return f\nf = make()',
    'assert f() == 0',
  ],
  'an empty set': ['seen = set()', 'assert not seen\nseen.add(1)'],
  'an iterator': ['from itertools import count\nids = count()', 'assert next(ids) == 0'],
  'a bytearray': ['raw = bytearray(1)', 'assert not raw[0]\nraw[0] = 1'],
  'a cache': ['from functools import cache\nf = cache(lambda: [])', 'assert not f()\nf().append(1)'],
  'a dict’s order': ['table = {"a": 1, "b": 1}', 'assert [*table] == ["a", "b"]\ntable["a"] = table.pop("a")'],
  'a full set': ['left = {1, 2}', 'left.remove(1)'],
  'a function’s attribute': ['def f(): pass', 'assert not hasattr(f, "x")\nf.x = 1'],
  'a method': ['class A:\n    def f(self): return 0', 'assert not A().f()\nA.f = lambda self: 1\nassert A().f()'],
  'a logger': [
    'import logging\nlog = logging.getLogger("raft.node")',
    'assert not log.isEnabledFor(10) and not log.hasHandlers()\nlogging.basicConfig(level=10)\nlog.debug("up")',
  ],
  'a time zone inside a date': [
    'from datetime import datetime, tzinfo\nday = datetime(2025, 1, 1, tzinfo=type("Zone", (tzinfo,), {})())',
    'assert not hasattr(day.tzinfo, "x")\nday.tzinfo.x = 1',
  ],
  'a generator of its own': ['from random import Random\nown = Random(1)', 'assert own.random() == Random(1).random()'],
} as const;

test.each(sample(Object.keys(changes), ['a move between lists', 'an attribute’s name', 'an iterator', 'a logger']))(
  'no Python node sees another node’s change to its module: %s',
  async (name) => {
    const [top, start] = changes[name as keyof typeof changes];
    // A run would prove nothing, because its nodes are watched, and each of those executes the module.
    expect(await judge.grade({ ...request(rightNodeOf(top, start)), schedules: 8 })).toMatchObject({ kind: 'passed' });
  },
);

test('each node prints and draws for itself, even at the top of its module', async () => {
  const top = 'import random\nshared, own = random.random(), random.Random().random()\nprint("top", end=" ")';
  const { console } = await judge.run(request(nodeOf(top, 'print(shared, own, sep="\\n")')));
  const lines = console.trim().split('\n');
  expect(lines.filter((line) => line.startsWith('top'))).toHaveLength(3);
  expect(new Set(lines.filter((line) => line.startsWith('0.'))).size).toBe(6);
});

test('an exception shows the learner’s own frames, innermost first', async () => {
  const verdict = await judge.grade(request(nodeOf('def vote(node):\n    return node.voted_fro', 'vote(self)')));
  expect(verdict).toMatchObject({
    kind: 'crashed',
    line: 2,
    error:
      "AttributeError: 'Node' object has no attribute 'voted_fro'. Did you mean voted_for?\n  line 2, in vote\n  line 13, in start",
  });
});

test('an endless recursion points at the call that repeats', async () => {
  const top = 'def innocent():\n    return 1\ndef again():\n    innocent()\n    again()';
  expect(await judge.run(request(nodeOf(top, 'again()')))).toMatchObject({ kind: 'crashed', line: 5 });
});

test('a long error message is cut, and ends with an ellipsis', async () => {
  expect(await judge.run(request(nodeOf('', 'raise ValueError("x" * 401)')))).toMatchObject({
    error: `ValueError: ${'x'.repeat(400)}…\n  line 12, in start`,
  });
});

test('the verdict suggests StrEnum or IntEnum if a node’s state is a plain Enum', async () => {
  const top = 'from enum import Enum\nclass Role(Enum):\n    A = "Follower"';
  const verdict = await judge.grade({ ...request(nodeOf(top, 'self.state = Role.A')), schedules: 1 });
  const error = expect.stringContaining('the plain Enum Role. Use StrEnum or IntEnum') as string;
  expect(verdict).toMatchObject({ kind: 'crashed', error, line: 2 });
});

test('a misused call has its line, although the node catches every error', async () => {
  const start = 'try:\n    self.env.send(self.id, None)\n    self.env.random()\nexcept BaseException:\n    pass';
  const verdict = await judge.grade(request(nodeOf('', start)));
  expect(verdict).toMatchObject({ kind: 'crashed', line: 13, error: expect.stringContaining('the node’s own id') });
});

test('a node may subclass the contract’s Node, but merely importing it is rejected', async () => {
  const heir = nodeOf('import raft_election', 'pass').replace('class Node:', 'class Node(raft_election.Node):');
  expect(await judge.run(request(heir))).toMatchObject({ kind: 'ran' });
  expect(await judge.run(request('from raft_election import Node'))).toMatchObject({
    kind: 'rejected',
    reason: 'missing-export',
  });
});

test('a node that compares numbers with `is` fails, and the verdict names the line', async () => {
  const source = figureTwo.replace('message.term == self.current_term', 'message.term is self.current_term');
  const line = source.split('\n').findIndex((text) => text.includes('term is self')) + 1;
  expect(await judge.grade({ ...request(source), schedules: 20 })).toMatchObject({
    kind: 'failed',
    remarks: [{ message: expect.stringContaining('Compare with =='), line }],
  });
});

test('a node id behaves like any int, but is not Python’s cached object for that number', async () => {
  const start = `import json
for number in (self.id, *self.env.peers):
    cached, alias = number + 0, number
    assert alias is number and cached is not number and type(number) is int
    assert {cached: 1}[number] and bool(number) == bool(cached) and json.dumps(number) == repr(cached)
    assert [*range(9)][number] == number == -(-number) and len("a" * number) == cached`;
  expect(await judge.run(request(nodeOf('', start)))).toMatchObject({ kind: 'ran' });
});

test('a module with the usual classes, tallies and caches is executed a few times, not once per node', async () => {
  // Executed for each of hundreds of nodes, the sum would exceed the time limit many times over.
  const top = `from __future__ import annotations
WORK = sum(range(2_000_000))
print("loaded")
import re
from abc import ABC, abstractmethod
from dataclasses import dataclass, field
from enum import Enum, IntEnum, StrEnum, auto
from typing import ClassVar, Final, Literal, NamedTuple, Optional, Protocol, TypedDict
LIMITS: Final = {"low": 150, "kinds": {"a", "b"}, "pattern": re.compile("a")}
type Vote = int | None
Role, MaybeRole = Literal["Leader"], Optional[str]
class Colour(StrEnum):
    RED = auto()
class Rank(IntEnum):
    ONE = 1
class Plain(Enum):
    A = auto()
@dataclass(frozen=True, slots=True, order=True)
class Config:
    LOW: ClassVar[int] = 1
    votes: tuple[int, ...] = field(default_factory=tuple)
CONFIG = Config()
class Pair(NamedTuple):
    term: int
class Row(TypedDict):
    term: int
class Sends(Protocol):
    def send(self) -> None: ...
class Base[T](ABC):
    @abstractmethod
    def act(self) -> T: ...
import collections, functools
starts, tally, table, seen, order = 0, collections.Counter(), {"a": 1}, set(), [1, 2]
class Stats:
    total = 0
@dataclass(slots=True)
class Slotted:
    n: int = 0
stats, slotted = Stats(), Slotted()
@functools.lru_cache(maxsize=8)
def double(n):
    return 2 * n
def counter():
    n = 0
    def count():
        nonlocal n
        n += 1
        return n
    return count
count = counter()
def change(default=[]):
    global starts, added
    assert (starts, tally, table, seen, order, default) == (0, {}, {"a": 1}, set(), [1, 2], [])
    assert (Stats.total, vars(stats), slotted.n, count(), hasattr(Stats, "new")) == (0, {}, 0, 1, False)
    assert double.cache_info()[:2] == (0, 0)
    starts = added = tally["x"] = table["b"] = Stats.total = Stats.new = stats.n = slotted.n = table["a"] = double(2)
    seen.add(order.pop(0))
    default.append(1)
`;
  const verdict = await judge.grade({ ...request(rightNodeOf(top, 'change()')), schedules: 200 });
  expect(verdict).toMatchObject({ kind: 'passed' });
});
