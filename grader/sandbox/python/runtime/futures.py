"""The event loop of one life, and the results that its tasks wait for.

A learner can subclass a future, or pass any object as `self`, and so read all that a method stores. So nothing here or
in the modules built on this one stores the loop or the life: they find both through `wire.life`.
"""

from collections import deque
from collections.abc import Callable, Generator
from typing import Any, NoReturn

import wire
from missing import lacking

PENDING, FINISHED, CANCELLED = range(3)


class CancelledError(BaseException):
    """The task was cancelled."""


class InvalidStateError(Exception):
    """The future has no result yet, or has one already."""


def cancellation(reason: object) -> CancelledError:
    return CancelledError() if reason is None else CancelledError(reason)


class Loop:
    """To kill a life, drop its loop: the guard has removed the finalisers that would run a coroutine's `finally`."""

    __slots__ = ("is_running", "ready", "task", "tasks_made", "yields")

    def __init__(self) -> None:
        self.ready: deque[tuple[Callable[[Any], object], Any]] = deque()
        self.is_running = False
        self.task: Any = None
        """The task that is taking a step."""
        self.tasks_made = 0
        self.yields = 0
        """How often `sleep(0)` has let other tasks run in this event."""

    def run(self) -> None:
        """Returns once every task has finished or waits for the judge. A callback's exception passes through."""
        ready = self.ready
        self.is_running = True
        self.yields = 0
        try:
            while ready:
                callback, argument = ready.popleft()
                callback(argument)
        finally:
            self.is_running = False


def running_loop() -> Loop:
    """Raises while a module loads, because a module that serves many lives must leave nothing in the first one."""
    loop = wire.life.loop
    if not loop.is_running:
        raise RuntimeError("no running event loop. Use asyncio inside an async function")
    return loop


def absent(owner: str, name: str) -> Any:
    """A method that only CPython's class has. A `__getattr__` would slow down every other attribute."""

    def refuse(_: object) -> NoReturn:
        raise lacking(AttributeError, f"The judge’s {owner} have no {name}, so do without it")

    return property(refuse)


class Future:
    """A result that is still to come. Only the runtime and drivers use the names with an underscore."""

    __slots__ = ("_callbacks", "_error", "_state", "_value")

    get_loop = absent("tasks and futures", "get_loop")

    def __init__(self, loop: object = None) -> None:
        """A driver names its loop, and may then make a future before the loop runs."""
        if type(loop) is not Loop:
            running_loop()
        self._state = PENDING
        self._value: Any = None
        self._error: BaseException | None = None
        self._callbacks: list[Callable[[Any], object]] = []

    def __class_getitem__(cls, _item: object) -> type:
        return cls

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {('pending', 'finished', 'cancelled')[self._state]}>"

    def __await__(self) -> Generator[Future, None, Any]:
        if self._state == PENDING:
            yield self
        if self._error is not None:
            self._retrieve()
            raise self._error
        return self._value

    def done(self) -> bool:
        return self._state != PENDING

    def cancelled(self) -> bool:
        return self._state == CANCELLED

    def result(self) -> Any:
        if self._state == PENDING:
            raise InvalidStateError("Result is not set.")
        if self._error is not None:
            self._retrieve()
            raise self._error
        return self._value

    def exception(self) -> BaseException | None:
        if self._state == PENDING:
            raise InvalidStateError("Exception is not set.")
        if self._state == CANCELLED:
            self.result()
        self._retrieve()
        return self._error

    def set_result(self, result: Any) -> None:
        if self._state != PENDING:
            raise InvalidStateError("invalid state")
        self._settle(result)

    def set_exception(self, exception: BaseException | type[BaseException]) -> None:
        if self._state != PENDING:
            raise InvalidStateError("invalid state")
        error = exception() if isinstance(exception, type) else exception
        if not isinstance(error, BaseException):
            raise TypeError("invalid exception object")
        self._settle(None, error)

    def cancel(self, msg: object = None) -> bool:
        if self._state != PENDING:
            self._retrieve()
            return False
        self._settle(None, cancellation(msg), CANCELLED)
        return True

    def add_done_callback(self, callback: Callable[[Any], object]) -> None:
        if self._state == PENDING:
            self._callbacks.append(callback)
        else:
            wire.life.loop.ready.append((callback, self))

    def remove_done_callback(self, callback: Callable[[Any], object]) -> int:
        before = len(self._callbacks)
        self._callbacks = [other for other in self._callbacks if other != callback]
        return before - len(self._callbacks)

    def _settle(self, value: Any, error: BaseException | None = None, state: int = FINISHED) -> None:
        """Only the first outcome counts: a call that was cancelled still gets its answer."""
        if self._state == PENDING:
            self._value = value
            self._error = error
            self._state = state
            for callback in self._callbacks:
                wire.life.loop.ready.append((callback, self))
            self._callbacks.clear()

    def _retrieve(self) -> None:
        """Hears that the program has seen the outcome."""


class Sleep(Future):
    """The wait for one of the judge's timers."""

    __slots__ = ("_timer_id",)
    _timer_id: int

    def cancel(self, msg: object = None) -> bool:
        wire.life.clear_timer(self._timer_id)
        return super().cancel(msg)
