"""Runs one life's coroutines as asyncio's tasks would. Knows no kata.

In each event a driver settles a `Future` or starts a `Task`, then runs the life's `Loop`.
"""

from collections.abc import Awaitable, Coroutine, Generator
from types import CoroutineType
from typing import Any, NoReturn

import wire
from futures import CANCELLED, PENDING, CancelledError, Future, Loop, Sleep, absent, cancellation, running_loop


class Work(Future):
    """A result that depends on the learner's own coroutines. It may never come, and its error may be forgotten."""

    __slots__ = ("__weakref__", "_start_line")

    def __init__(self, loop: object = None) -> None:
        super().__init__(loop)
        self._start_line: int | None = None
        """Stands in for the line of an error that passes through none of the learner's functions."""

    def __await__(self) -> Generator[Future, None, Any]:
        if wire.watched:
            wire.life.awaits[id(self)] = (wire.current_line(), wire.life.now)
        return super().__await__()

    def _settle_unseen(self, error: BaseException) -> None:
        if self._state == PENDING and not isinstance(error, CancelledError):
            wire.life.unretrieved.note(self, error, self._start_line)
        self._settle(None, error)

    def _retrieve(self) -> None:
        if self._error is not None:
            wire.life.unretrieved.excuse(self)


class Task(Work):
    """A coroutine that runs beside the others."""

    __slots__ = ("_awaited", "_cancel_requests", "_coroutine", "_must_cancel", "_reason", "_task_name")

    get_context = absent("tasks", "get_context")
    get_coro = absent("tasks", "get_coro")
    get_stack = absent("tasks", "get_stack")
    print_stack = absent("tasks", "print_stack")

    def __init__(self, coro: Coroutine[Any, Any, Any], *, loop: object = None, name: object = None) -> None:
        if type(coro) is not CoroutineType:
            raise TypeError(f"a coroutine was expected, got {type(coro).__name__}")
        super().__init__(loop)
        own: Loop = wire.life.loop
        own.tasks_made += 1
        self._task_name = own.tasks_made if name is None else str(name)
        self._awaited: Future | None = None
        self._must_cancel = False
        self._cancel_requests = 0
        self._coroutine = coro
        # Only a driver can name the loop, and none of the learner's frames is then on the stack.
        if loop is not own and coro.cr_code.co_filename != wire.SOLUTION:
            self._start_line = wire.current_line()
        own.ready.append((self._step, None))

    def get_name(self) -> str:
        name = self._task_name
        return name if isinstance(name, str) else f"Task-{name}"

    def set_name(self, value: object) -> None:
        self._task_name = str(value)

    def set_result(self, result: Any) -> NoReturn:
        raise RuntimeError("Task does not support set_result operation")

    def set_exception(self, exception: object) -> NoReturn:
        raise RuntimeError("Task does not support set_exception operation")

    def cancel(self, msg: object = None) -> bool:
        if self._state != PENDING:
            return super().cancel(msg)
        self._cancel_requests += 1
        if self._awaited is None or not self._awaited.cancel(msg):
            self._must_cancel = True
            self._reason = msg
        return True

    def cancelling(self) -> int:
        return self._cancel_requests

    def uncancel(self) -> int:
        if self._cancel_requests == 1:
            self._must_cancel = False
        self._cancel_requests = max(self._cancel_requests - 1, 0)
        return self._cancel_requests

    def _step(self, cause: Any) -> None:
        """`cause` is the future that it waited for, an exception to throw into it, or None."""
        coroutine = self._coroutine
        awaited_before, self._awaited = self._awaited, None
        if self._must_cancel:
            self._must_cancel = False
            if awaited_before is None or not awaited_before.cancelled():
                cause = cancellation(self._reason)
        loop = wire.life.loop
        loop.task = self
        try:
            awaited = coroutine.send(None) if cause is None or cause is awaited_before else coroutine.throw(cause)
        except StopIteration as end:
            if self._must_cancel:
                super().cancel(self._reason)
            self._settle(end.value)
        except CancelledError as error:
            self._settle(None, error, CANCELLED)
        except BaseException as error:
            self._settle_unseen(error)
        else:
            kind = type(awaited)
            if (kind is Sleep or kind is Future) and awaited._state == PENDING and not self._must_cancel:
                # The usual case, without two calls.
                self._awaited = awaited
                awaited._callbacks.append(self._step)
            else:
                self._wait_for(awaited)
        loop.task = None

    def _wait_for(self, awaited: object) -> None:
        if isinstance(awaited, Future) and awaited is not self:
            self._awaited = awaited
            awaited.add_done_callback(self._step)
            if self._must_cancel and awaited.cancel(self._reason):
                self._must_cancel = False
        else:
            error = None if awaited is None else RuntimeError(f"A task cannot wait for {awaited!r}")
            wire.life.loop.ready.append((self._step, error))


def start(loop: Loop, coroutine: Coroutine[Any, Any, Any]) -> Task:
    """Makes a task from outside the loop. It begins at the next `run`."""
    return Task(coroutine, loop=loop)


def create_task(coro: Coroutine[Any, Any, Any], *, name: object = None) -> Task:
    return Task(coro, name=name)


def current_task(loop: object = None) -> Task | None:
    return running_loop().task


def ensure_future(coro_or_future: Awaitable[Any], *, loop: object = None) -> Future:
    if isinstance(coro_or_future, Future):
        return coro_or_future
    if isinstance(coro_or_future, CoroutineType):
        return Task(coro_or_future)
    if not isinstance(coro_or_future, Awaitable):
        raise TypeError(f"a coroutine or a task is required, got {type(coro_or_future).__name__}")
    return Task(_awaiting(coro_or_future))


async def _awaiting(awaitable: Awaitable[Any]) -> Any:
    return await awaitable
