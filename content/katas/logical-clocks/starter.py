from collections.abc import Callable, Sequence

from logical_clocks import Kind, Message, Stamp, TraceEvent


class Process:
    def __init__(self, id: int, process_count: int) -> None:
        self.id = id
        self.lamport = 0
        self.vector = [0] * process_count

    def local_event(self) -> Stamp:
        raise NotImplementedError("local_event is not written yet")

    def send(self, receiver: int) -> Message:
        raise NotImplementedError("send is not written yet")

    def receive(self, message: Message) -> Stamp:
        raise NotImplementedError("receive is not written yet")


def simulate(
    processes: int, ticks: int, random: Callable[[], float]
) -> list[TraceEvent]:
    def take[Item](items: list[Item]) -> Item:
        """Removes a random item from the list, and returns it."""
        return items.pop(int(random() * len(items)))

    ids = range(processes)
    nodes = [Process(id, processes) for id in ids]
    # By receiver: the messages in flight, each after its number.
    queues: list[list[tuple[int, Message]]] = [[] for _ in ids]
    trace: list[TraceEvent] = []

    for tick in range(ticks):
        process = take(list(ids))
        others = [id for id in ids if id != process]
        kinds: list[Kind] = ["local"]
        if others:
            kinds.append("send")
        if queues[process]:
            kinds.append("receive")
        kind = take(kinds)
        # Replace the raise: have nodes[process] act, and append its event.
        raise NotImplementedError("simulate is not written yet")
    return trace


def concurrent_pairs(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    def are_concurrent(i: int, j: int) -> bool:
        raise NotImplementedError("concurrent_pairs is not written yet")

    return pairs_where(len(trace), are_concurrent)


def verify(trace: Sequence[TraceEvent]) -> list[tuple[int, int]]:
    # First work out which events happened before which.
    def is_fault(a: int, b: int) -> bool:
        raise NotImplementedError("verify is not written yet")

    return pairs_where(len(trace), is_fault)


def pairs_where(
    count: int, test: Callable[[int, int], bool]
) -> list[tuple[int, int]]:
    """Every pair of indices i < j that passes the test, sorted."""
    return [
        (i, j) for i in range(count) for j in range(i + 1, count) if test(i, j)
    ]
