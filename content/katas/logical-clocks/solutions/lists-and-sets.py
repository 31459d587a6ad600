# The twin of class-and-loops.ts: it makes the same draws, so it has the same trace hash.
from collections.abc import Callable, Sequence
from itertools import combinations

from logical_clocks import Kind, Message, Stamp, TraceEvent


class Process:
    def __init__(self, id: int, process_count: int) -> None:
        self.id = id
        self.lamport = 0
        self.vector = [0] * process_count

    def local_event(self) -> Stamp:
        return self._tick(0)

    def send(self, receiver: int) -> Message:
        stamp = self._tick(0)
        return Message(self.id, receiver, stamp.lamport, stamp.vector)

    def receive(self, message: Message) -> Stamp:
        for i, entry in enumerate(message.vector):
            if entry > self.vector[i]:
                self.vector[i] = entry
        return self._tick(message.lamport)

    def _tick(self, heard: int) -> Stamp:
        self.lamport = max(self.lamport, heard) + 1
        self.vector[self.id] += 1
        return Stamp(self.lamport, self.vector.copy())


def simulate(processes: int, ticks: int, random: Callable[[], float]) -> list[TraceEvent]:
    def pick(count: int) -> int:
        return int(random() * count)

    nodes = [Process(id, processes) for id in range(processes)]
    queues: list[list[tuple[int, Message]]] = [[] for _ in range(processes)]
    trace: list[TraceEvent] = []
    sent = 0
    for _ in range(ticks):
        process = pick(processes)
        node, queue = nodes[process], queues[process]
        kinds: list[Kind] = ["local"]
        if processes > 1:
            kinds.append("send")
        if queue:
            kinds.append("receive")
        kind = kinds[pick(len(kinds))]
        if kind == "local":
            number, stamp = None, node.local_event()
        elif kind == "send":
            receiver = (process + 1 + pick(processes - 1)) % processes
            number, stamp = sent, node.send(receiver)
            queues[receiver].append((number, stamp))
            sent += 1
        else:
            number, message = queue.pop(pick(len(queue)))
            stamp = node.receive(message)
        trace.append(TraceEvent(process, kind, stamp.lamport, stamp.vector, number))
    return trace


def less(a: list[int], b: list[int]) -> bool:
    for x, y in zip(a, b):
        if x > y:
            return False
    return a != b


def concurrent_pairs(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    vectors = [event.vector for event in trace]
    return [(i, j) for (i, a), (j, b) in combinations(enumerate(vectors), 2) if not less(a, b) and not less(b, a)]


def verify(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    known: dict[int, set[int]] = {}
    carried: dict[int, set[int]] = {}
    faults: list[tuple[int, int]] = []
    for b, event in enumerate(trace):
        past = known.get(event.process, set())
        if event.message is not None:
            past = past | carried.get(event.message, set())
            carried[event.message] = past | {b}
        known[event.process] = past | {b}
        for a in past:
            if not (trace[a].lamport < event.lamport and less(trace[a].vector, event.vector)):
                faults.append((a, b))
    return sorted(faults)
