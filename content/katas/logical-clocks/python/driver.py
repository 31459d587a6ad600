"""The frames of logical clocks (facade/index.ts) as calls on the learner's module."""

import copy
from collections.abc import Callable, Iterable
from operator import attrgetter
from types import CoroutineType
from typing import Any

import seeded_random
import wire
from life import Life
from logical_clocks import Message, Stamp, TraceEvent
from methods import refuse_hidden
from values import attribute, foreign
from wire import Frame

type Reader = Callable[[object], object]

METHODS = {"localEvent": "local_event", "send": "send", "receive": "receive"}
NOT_THE_MODULE = "In simulate, random is the function that it was given, not the module. Call random() for each choice"
OWN_GENERATOR = "simulate drew from the random module. Draw every choice from the random() that it was given"


def reader(*fields: str) -> Reader:
    """Any object with these attributes will do, as in JavaScript. An error inside a property is the learner's."""
    get = attrgetter(*fields)

    def read(value: object) -> object:
        try:
            return get(value)
        except AttributeError as error:
            if error.obj is value and error.name in fields:
                return foreign(value)
            raise

    return read


read_stamp = reader("lamport", "vector")
read_message = reader("lamport", "vector", "sender", "receiver")
read_event = reader("process", "kind", "lamport", "vector", "message")


def rows_of(trace: Iterable[object]) -> list[object]:
    """Spares the contract's own events a call each, unless one has lost a field."""
    try:
        return [
            (one.process, one.kind, one.lamport, one.vector, one.message)
            if type(one) is TraceEvent
            else read_event(one)
            for one in trace
        ]
    except AttributeError:
        return [*map(read_event, trace)]


def copy_record(original: Any, memo: dict[int, object]) -> object:
    memo[id(original)] = twin = object.__new__(type(original))
    for name in original.__slots__:
        value = getattr(original, name)
        setattr(twin, name, value if type(value) is int else copy.deepcopy(value, memo))
    return twin


def copy_list(original: list[object], memo: dict[int, object]) -> object:
    memo[id(original)] = twin = []
    for item in original:
        twin.append(item if type(item) is int else copy.deepcopy(item, memo))
    return twin


# This kata is about copying, so many learners call deepcopy on every event. Its general way would use up their time.
vars(copy)["_deepcopy_dispatch"].update(dict.fromkeys((Stamp, Message, TraceEvent), copy_record) | {list: copy_list})


def result_of(name: str, function: Callable[..., object], *arguments: object) -> object:
    if not callable(function):
        for process in wire.life.processes:
            refuse_hidden("Process", process, name)
    try:
        result = function(*arguments)
    except NotImplementedError as error:
        if is_placeholder(name, error):
            wire.call(("unwritten",))
        raise
    if type(result) is CoroutineType:
        raise TypeError(f"{name}() returned a coroutine. This kata is synchronous: remove async and await.")
    return result


def is_placeholder(name: str, error: NotImplementedError) -> bool:
    """The placeholder of another function that this one calls does not count."""
    own = error.__traceback__ and error.__traceback__.tb_next
    return error.args == (f"{name} is not written yet",) or (own is not None and own.tb_next is None)


def clocks_of(process: object) -> Frame:
    return attribute(process, "lamport"), attribute(process, "vector")


def first_change(trace: list[TraceEvent], rows: list[Frame]) -> int | None:
    now = rows_of(trace)
    if now == rows:
        return None
    common = min(len(now), len(rows))
    return next((index for index in range(common) if now[index] != rows[index]), common)


class Driver(Life):
    __slots__ = ("given", "kept", "processes")

    def __init__(self) -> None:
        super().__init__()
        self.processes: list[Any] = []
        self.kept: list[tuple[Reader, object]] = []
        self.given: list[tuple[list[TraceEvent], list[Frame]]] = []

    def on_new_process(self, own_id: int, process_count: int) -> Frame:
        process = self.namespace["Process"](own_id, process_count)
        self.processes.append(process)
        lacking = [name for name, method in METHODS.items() if not callable(getattr(process, method, None))]
        for name in lacking:
            refuse_hidden("Process", process, METHODS[name])
        return ("done", clocks_of(process), lacking)

    def on_local_event(self, number: int) -> Frame:
        process = self.processes[number]
        return self.stamped(process, read_stamp, result_of("local_event", process.local_event))

    def on_send(self, number: int, receiver: int) -> Frame:
        process = self.processes[number]
        return self.stamped(process, read_message, result_of("send", process.send, receiver))

    def on_receive(self, number: int, row: list[Any]) -> Frame:
        process = self.processes[number]
        lamport, vector, sender, receiver = row
        message = Message(sender, receiver, lamport, vector)
        stamp = result_of("receive", process.receive, message)
        self.kept.append((read_message, message))
        return self.stamped(process, read_stamp, stamp)

    def stamped(self, process: object, read: Reader, result: object) -> Frame:
        self.kept.append((read, result))
        return ("done", clocks_of(process), read(result))

    def on_reread(self) -> Frame:
        return ("done", [read(value) for read, value in self.kept])

    def on_simulate(self, processes: int, ticks: int) -> Frame:
        ready: list[float] = []
        running = True

        def random() -> float:
            if not ready:
                if not running:
                    raise RuntimeError("random() was called after simulate() had returned")
                ready.extend(wire.ask(("draws",)))
                ready.reverse()
            # A frame turns 0.0 into an int.
            return ready.pop() + 0.0

        # The suite cannot see a generator that makes only some of the choices, if random() has seeded it.
        seeded_random.refusal = OWN_GENERATOR
        try:
            trace = result_of("simulate", self.namespace["simulate"], processes, ticks, random)
        except AttributeError as error:
            if error.obj is random:
                error.args, error.name = (NOT_THE_MODULE,), None
            raise
        finally:
            running = False
            seeded_random.refusal = None
            ready.clear()
        return ("done", rows_of(trace) if isinstance(trace, (list, tuple)) else foreign(trace))

    def on_concurrent_pairs(self, rows: list[list[Any]]) -> Frame:
        return self.pairs("concurrent_pairs", rows)

    def on_verify(self, rows: list[list[Any]]) -> Frame:
        return self.pairs("verify", rows)

    def pairs(self, name: str, rows: list[list[Any]]) -> Frame:
        trace = [TraceEvent(process, kind, lamport, [*vector], sent) for process, kind, lamport, vector, sent in rows]
        self.given.append((trace, [*map(tuple, rows)]))
        pairs = result_of(name, self.namespace[name], trace)
        # The module may have kept an earlier trace.
        for number, given in enumerate(self.given):
            if (index := first_change(*given)) is not None:
                wire.call(("changed", number, index))
        return ("done", pairs)

    def made(self, number: int) -> object:
        return self.processes[number]

    def end(self) -> None:
        super().end()
        self.processes, self.kept, self.given = [], [], []
