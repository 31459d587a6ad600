# Frozen values with operators, properties, private names, a StrEnum with match, and an endless generator.
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum, auto
from functools import cache
from itertools import combinations, count, islice
from operator import le
from typing import Self

from logical_clocks import Message, Stamp, TraceEvent


@dataclass(frozen=True)
class Clock:
    lamport: int
    vector: tuple[int, ...]

    @classmethod
    def of(cls, stamped: Message | TraceEvent) -> Self:
        return cls(stamped.lamport, tuple(stamped.vector))

    def __or__(self, other: Self) -> Self:
        return type(self)(max(self.lamport, other.lamport), tuple(map(max, self.vector, other.vector)))

    def __lt__(self, other: Self) -> bool:
        return self.vector != other.vector and all(map(le, self.vector, other.vector))

    def after_event_of(self, id: int) -> Self:
        return type(self)(self.lamport + 1, (*self.vector[:id], self.vector[id] + 1, *self.vector[id + 1 :]))


class Process:
    def __init__(self, id: int, process_count: int) -> None:
        self.__id = id
        self.__clock = Clock(0, (0,) * process_count)

    @property
    def lamport(self) -> int:
        return self.__clock.lamport

    @property
    def vector(self) -> list[int]:
        return list(self.__clock.vector)

    def local_event(self) -> Stamp:
        self.__clock = self.__clock.after_event_of(self.__id)
        return Stamp(self.lamport, self.vector)

    def send(self, receiver: int) -> Message:
        self.local_event()
        return Message(sender=self.__id, receiver=receiver, lamport=self.lamport, vector=self.vector)

    def receive(self, message: Message) -> Stamp:
        self.__clock |= Clock.of(message)
        return self.local_event()


class Action(StrEnum):
    LOCAL = auto()
    SEND = auto()
    RECEIVE = auto()


def events(processes: int, random: Callable[[], float]) -> Iterator[TraceEvent]:
    """An execution that never ends."""

    def choice[Item](items: Sequence[Item]) -> Item:
        return items[int(random() * len(items))]

    nodes = [Process(id, processes) for id in range(processes)]
    inboxes = [deque[tuple[int, Message]]() for _ in nodes]
    numbers = count()
    actions = list(Action)
    while True:
        id = choice(range(processes))
        node = nodes[id]
        match choice(actions):
            case Action.SEND if processes > 1:
                number = next(numbers)
                message = node.send(choice([other for other in range(processes) if other != id]))
                inboxes[message.receiver].append((number, message))
                yield TraceEvent(id, "send", node.lamport, node.vector, number)
            case Action.RECEIVE if inboxes[id]:
                number, message = inboxes[id].popleft()
                node.receive(message)
                yield TraceEvent(id, "receive", node.lamport, node.vector, number)
            case _:
                node.local_event()
                yield TraceEvent(id, "local", node.lamport, node.vector)


def simulate(processes: int, ticks: int, random: Callable[[], float]) -> list[TraceEvent]:
    return list(islice(events(processes, random), ticks))


def concurrent_pairs(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    clocks = enumerate(map(Clock.of, trace))
    return [(i, j) for (i, a), (j, b) in combinations(clocks, 2) if not (a < b or b < a)]


def verify(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    @cache
    def past(b: int) -> frozenset[int]:
        own = [a for a in range(b) if trace[a].process == trace[b].process]
        sends = [a for a in range(b) if trace[b].kind == Action.RECEIVE and trace[a].message == trace[b].message]
        causes = own[-1:] + sends
        return frozenset(causes).union(*map(past, causes))

    clocks = enumerate(map(Clock.of, trace))
    return [
        (a, b)
        for (a, first), (b, second) in combinations(clocks, 2)
        if a in past(b) and not (first.lamport < second.lamport and first < second)
    ]
