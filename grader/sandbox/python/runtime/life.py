"""One process of the learner's. A kata's driver subclasses it, with a method `on_NAME` for each event."""

from collections.abc import Callable, Mapping
from random import Random
from types import AsyncGeneratorType, CoroutineType, FunctionType, GeneratorType, MethodType, ModuleType
from typing import Any, ClassVar

import namespaces
import wire
from wire import DONE, Frame, call, calls


class Life:
    __slots__ = (
        "awaits",
        "epoch_ms",
        "generator",
        "had_effects",
        "last_timer",
        "lent",
        "namespace",
        "now",
        "numbers_copied",
        "seed",
        "timers",
        "watched",
    )

    OFFERED: ClassVar[Mapping[str, ModuleType]] = {}
    """Further modules that learners may import."""
    BUILTINS: ClassVar[Mapping[str, object]] = {}
    """Built-ins that this kata replaces."""

    def __init__(self) -> None:
        self.now: float = 0
        self.watched = self.had_effects = False
        self.generator: Random | None = None
        self.lent: namespaces.Lent | None = None
        self.timers: dict[int, Callable[[], object]] = {}
        self.awaits: dict[int, tuple[int | None, float]] = {}
        """In a watched life, where and when each task was last awaited, by its id."""
        self.last_timer = self.numbers_copied = 0

    def on_start(self, seed: int, epoch_ms: float, watched: bool) -> Frame:
        self.seed = seed
        self.epoch_ms = epoch_ms
        self.watched = wire.watched = watched
        self.lent = namespaces.borrow(watched)
        self.namespace: dict[str, Any] = self.lent.namespace
        return DONE

    def on_timer(self, timer: int) -> Frame:
        returned = self.timers.pop(timer)()
        if returned is not None:
            synchronous(returned, "A timer callback")
        return self.report()

    def remarks(self, source: str) -> list[tuple[str, int]]:
        """Sentences that may explain a failure, with their lines."""
        return []

    def wait(self) -> tuple[int | None, float] | None:
        """The line on which a handler awaits its own tasks, and since when."""
        return None

    def made(self, number: int) -> object:
        """The object that the contract's class has made. A life that has several counts them from 0."""
        return None

    def report(self) -> Frame:
        """The call that ends an event."""
        return DONE

    def set_timer(self, milliseconds: object, callback: Callable[[], object]) -> int:
        if not callable(callback):
            raise TypeError(_no_callback(milliseconds, callback))
        self.last_timer = timer = self.last_timer + 1
        self.timers[timer] = callback
        # 3.0 would reach the suite as a description, since it is not an int.
        if type(milliseconds) is float and milliseconds.is_integer():
            milliseconds = int(milliseconds)
        if self.watched:
            call(("setTimer", timer, milliseconds, _name_of(callback)))
        elif calls:
            call(("setTimer", timer, milliseconds))
        else:
            # Most events of a node that polls its clock make only this call, which then needs none of `call`'s checks.
            calls.append(("setTimer", timer, milliseconds))
        return timer

    def clear_timer(self, timer: object) -> None:
        if type(timer) is int and self.timers.pop(timer, None) is not None:
            call(("clearTimer", timer))

    def end(self) -> None:
        """Runs none of the learner's code."""
        self.timers.clear()
        if self.lent is not None:
            namespaces.give_back(self.lent)
            self.lent = None


def synchronous(returned: object, handler: str) -> None:
    """Raises if a handler returned its work instead of doing it."""
    if type(returned) in (CoroutineType, AsyncGeneratorType):
        raise TypeError(
            f"{handler} returned a coroutine. Handlers in this kata are synchronous: remove async and await."
        )
    if type(returned) is GeneratorType:
        raise TypeError(f"{handler} returned a generator, so its body never ran. Remove yield.")


def _no_callback(milliseconds: object, callback: object) -> str:
    if callable(milliseconds):
        return "set_timer takes the delay in milliseconds first, then the callback."
    found = "None" if callback is None else type(callback).__name__
    return f"set_timer needs a function as its callback, not {found}. Pass the function without calling it."


def _name_of(callback: object) -> str:
    """Reads only built-in attributes, so that the learner's code cannot tell that it is watched."""
    if type(callback) is MethodType:
        callback = callback.__func__
    return callback.__code__.co_name if type(callback) is FunctionType else ""
