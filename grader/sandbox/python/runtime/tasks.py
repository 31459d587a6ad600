"""Runs one life's coroutines as asyncio's event loop would, but in virtual time. Knows no kata.

A driver makes one `Loop` per life. In each event it settles a `Future` or starts a `Task`, then calls `run`. To kill
the life, it drops the loop: the guard has removed the finalisers that would run a coroutine's `finally`.
"""

from collections import deque
from collections.abc import Callable, Coroutine, Generator
from types import CoroutineType
from typing import Any, NoReturn

import wire
from missing import lacking

PENDING, FINISHED, CANCELLED = range(3)


class CancelledError(BaseException):
    """The task was cancelled."""


class InvalidStateError(Exception):
    """The task has no result yet."""


def _cancellation(reason: object) -> CancelledError:
    return CancelledError() if reason is None else CancelledError(reason)


class Loop:
    __slots__ = ("ready", "sleep")

    def __init__(self, sleep: Callable[[float], Future]) -> None:
        self.sleep = sleep
        """Starts a wait of so many virtual milliseconds."""
        self.ready: deque[tuple[Callable[[Any], object], Any]] = deque()

    def run(self) -> None:
        """Returns once every task has finished or waits for the judge."""
        global _running
        _running, ready = self, self.ready
        try:
            while ready:
                callback, argument = ready.popleft()
                callback(argument)
        finally:
            _running = None


_running: Loop | None = None


def running_loop() -> Loop:
    if _running is None:
        raise RuntimeError("no running event loop. Use asyncio inside an async function")
    return _running


class Future:
    """A result that is still to come. Only the runtime and drivers use the names with an underscore."""

    __slots__ = ("_callbacks", "_error", "_loop", "_state", "_value")

    def __init__(self, loop: Loop) -> None:
        self._loop = loop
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
            raise self._error
        return self._value

    def exception(self) -> BaseException | None:
        if self._state != FINISHED:
            self.result()
        return self._error

    def cancel(self, msg: object = None) -> bool:
        return self._settle(None, _cancellation(msg), CANCELLED)

    def add_done_callback(self, callback: Callable[[Any], object]) -> None:
        if self._state == PENDING:
            self._callbacks.append(callback)
        else:
            self._loop.ready.append((callback, self))

    def _settle(self, value: Any, error: BaseException | None = None, state: int = FINISHED) -> bool:
        """Only the first outcome counts: a call that was cancelled still gets its answer."""
        if self._state != PENDING:
            return False
        self._value, self._error, self._state = value, error, state
        for callback in self._callbacks:
            self._loop.ready.append((callback, self))
        self._callbacks.clear()
        return True


def _absent(name: str) -> property:
    """A `__getattr__` would slow down every other attribute."""

    def refuse(_: object) -> NoReturn:
        others = "add_done_callback, cancel, cancelled, done, exception and result"
        raise lacking(AttributeError, f"The judge’s tasks have no {name}. They have only {others}")

    return property(refuse)


for _name in (
    *("cancelling", "get_context", "get_coro", "get_loop", "get_name", "get_stack", "print_stack"),
    *("remove_done_callback", "set_exception", "set_name", "set_result", "uncancel"),
):
    setattr(Future, _name, _absent(_name))


class Work(Future):
    """A result that depends on the learner's own coroutines, and so may never come."""

    __slots__ = ()

    def __await__(self) -> Generator[Future, None, Any]:
        if wire.watched:
            wire.life.awaits[id(self)] = (wire.current_line(), wire.life.now)
        return super().__await__()


class Task(Work):
    """A coroutine that runs beside the others."""

    __slots__ = ("_awaited", "_coroutine", "_must_cancel", "_reason")

    def __init__(self, coroutine: Coroutine[Any, Any, Any]) -> None:
        if type(coroutine) is not CoroutineType:
            raise TypeError(f"a coroutine was expected, got {type(coroutine).__name__}")
        loop = running_loop()
        super().__init__(loop)
        self._awaited: Future | None = None
        self._must_cancel = False
        self._coroutine = coroutine
        loop.ready.append((self._step, None))

    def cancel(self, msg: object = None) -> bool:
        if self._state != PENDING:
            return False
        if self._awaited is None or not self._awaited.cancel(msg):
            self._must_cancel, self._reason = True, msg
        return True

    def _step(self, cause: Any) -> None:
        """`cause` is the future that it waited for, an exception to throw into it, or None."""
        coroutine = self._coroutine
        if self._must_cancel:
            cause, self._must_cancel = _cancellation(self._reason), False
        awaited_before, self._awaited = self._awaited, None
        try:
            awaited = coroutine.send(None) if cause is None or cause is awaited_before else coroutine.throw(cause)
        except StopIteration as end:
            if self._must_cancel:
                super().cancel(self._reason)
            self._settle(end.value)
        except CancelledError as error:
            self._settle(None, error, CANCELLED)
        except BaseException as error:
            self._settle(None, error)
        else:
            if type(awaited) is Future and awaited._state == PENDING and not self._must_cancel:
                # The usual case, without two calls.
                self._awaited = awaited
                awaited._callbacks.append(self._step)
            else:
                self._wait_for(awaited)

    def _wait_for(self, awaited: object) -> None:
        if isinstance(awaited, Future) and awaited is not self:
            self._awaited = awaited
            awaited.add_done_callback(self._step)
            if self._must_cancel and awaited.cancel(self._reason):
                self._must_cancel = False
        else:
            error = None if awaited is None else RuntimeError(f"A task cannot wait for {awaited!r}")
            self._loop.ready.append((self._step, error))


def start(loop: Loop, coroutine: Coroutine[Any, Any, Any]) -> Task:
    """Makes a task from outside the loop. It begins at the next `run`."""
    global _running
    before, _running = _running, loop
    try:
        return Task(coroutine)
    finally:
        _running = before
