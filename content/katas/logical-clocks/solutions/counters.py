# Sparse clocks, a dataclass as the process, a subclass of Message, one queue for all, and clocks of its own to verify.
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from math import floor

from logical_clocks import Message, Stamp, TraceEvent


@dataclass
class Process:
    id: int
    process_count: int
    lamport: int = 0
    seen: Counter[int] = field(default_factory=Counter[int])

    @property
    def vector(self) -> list[int]:
        return [self.seen[id] for id in range(self.process_count)]

    def local_event(self) -> Stamp:
        self.lamport += 1
        self.seen[self.id] += 1
        return Stamp(self.lamport, self.vector)

    def send(self, receiver: int) -> Message:
        stamp = self.local_event()
        return Message(self.id, receiver, stamp.lamport, stamp.vector)

    def receive(self, message: Message) -> Stamp:
        self.lamport = max(self.lamport, message.lamport)
        self.seen |= counter(message.vector)
        return self.local_event()


def counter(vector: list[int]) -> Counter[int]:
    return Counter(dict(enumerate(vector)))


@dataclass
class Letter(Message):
    number: int


class Network:
    """Each action returns its event, or None if it is impossible."""

    def __init__(self, processes: int, random: Callable[[], float]) -> None:
        self.random = random
        self.nodes = [Process(id, processes) for id in range(processes)]
        self.in_flight: list[Letter] = []
        self.trace: list[TraceEvent] = []

    def any_of[Item](self, items: Sequence[Item]) -> Item:
        return items[floor(self.random() * len(items))]

    def try_once(self) -> None:
        node = self.any_of(self.nodes)
        if event := self.any_of([self.work, self.post, self.deliver])(node):
            self.trace.append(event)

    def work(self, node: Process) -> TraceEvent | None:
        stamp = node.local_event()
        return TraceEvent(node.id, "local", stamp.lamport, stamp.vector)

    def post(self, node: Process) -> TraceEvent | None:
        others = [other.id for other in self.nodes if other is not node]
        if not others:
            return None
        sent = node.send(self.any_of(others))
        letter = Letter(sent.sender, sent.receiver, sent.lamport, sent.vector, number=len(self.trace))
        self.in_flight.append(letter)
        return TraceEvent(node.id, "send", letter.lamport, letter.vector, letter.number)

    def deliver(self, node: Process) -> TraceEvent | None:
        waiting = [at for at, letter in enumerate(self.in_flight) if letter.receiver == node.id]
        if not waiting:
            return None
        letter = self.in_flight.pop(self.any_of(waiting))
        stamp = node.receive(letter)
        return TraceEvent(node.id, "receive", stamp.lamport, stamp.vector, letter.number)


def simulate(processes: int, ticks: int, random: Callable[[], float]) -> list[TraceEvent]:
    network = Network(processes, random)
    while len(network.trace) < ticks:
        network.try_once()
    return network.trace


def differences(a: TraceEvent, b: TraceEvent) -> list[int]:
    return [y - x for x, y in zip(a.vector, b.vector)]


def concurrent_pairs(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    pairs: list[tuple[int, int]] = []
    for i, a in enumerate(trace):
        for j, b in enumerate(trace[i + 1 :], start=i + 1):
            gaps = differences(a, b)
            if min(gaps) < 0 < max(gaps):
                pairs.append((i, j))
    return pairs


def verify(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    clocks = defaultdict[int, Counter[int]](Counter)
    sent: dict[int | None, Counter[int]] = {}
    truth: list[Counter[int]] = []
    for event in trace:
        clock = clocks[event.process]
        if event.kind == "receive":
            clock |= sent[event.message]
        clock[event.process] += 1
        truth.append(clock.copy())
        if event.kind == "send":
            sent[event.message] = truth[-1]

    faults: list[tuple[int, int]] = []
    for i, a in enumerate(trace):
        for j, b in enumerate(trace[i + 1 :], start=i + 1):
            if truth[j][a.process] < truth[i][a.process]:
                continue
            gaps = differences(a, b)
            if a.lamport >= b.lamport or min(gaps) < 0 or max(gaps) == 0:
                faults.append((i, j))
    return faults
