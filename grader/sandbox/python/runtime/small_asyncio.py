"""What a learner imports as `asyncio`: the names in `__all__`, which behave as CPython's do."""

from builtins import TimeoutError
from collections.abc import Awaitable, Coroutine
from types import CoroutineType
from typing import Any

from missing import lacking_attribute
from tasks import CANCELLED, CancelledError, Future, Task, Work, running_loop

__all__ = ["CancelledError", "Task", "TimeoutError", "create_task", "gather", "shield", "sleep", "wait_for"]

_INSTEAD = {
    "run": "The judge runs the event loop, so await the coroutine",
    "timeout": "Use asyncio.wait_for. A call that you stop waiting for may still take effect",
    "wait": "Use asyncio.gather or asyncio.wait_for",
    "TaskGroup": "Use asyncio.gather",
    "ensure_future": "Use asyncio.create_task",
    "Lock": "Servers share no memory, so a lock would not keep them apart",
}


def __getattr__(name: str) -> Any:
    advice = _INSTEAD.get(name, f"It has only {', '.join(__all__)}")
    raise lacking_attribute(name, f"The judge’s asyncio has no {name}. {advice}")


def create_task(coro: Coroutine[Any, Any, Any], *, name: object = None) -> Task:
    return Task(coro)


async def sleep(delay: float, result: Any = None) -> Any:
    # Even a delay of 0 goes to the judge. Time would stand still in a loop that only yields to other tasks.
    await running_loop().sleep(max(delay, 0) * 1000)
    return result


async def wait_for(fut: Awaitable[Any], timeout: float | None) -> Any:
    if timeout is None:
        return await fut
    inner = _future_of(fut)
    expired = False

    def expire(_timer: object) -> None:
        nonlocal expired
        expired = inner.cancel()

    if timeout <= 0:
        expire(None)
    elif not inner.done():
        # The timer starts after the task's first step, so that the judge sees the call first.
        loop = running_loop()
        loop.ready.append((lambda _: inner.done() or loop.sleep(timeout * 1000).add_done_callback(expire), None))
    try:
        return await inner
    except CancelledError as error:
        if expired:
            raise TimeoutError from error
        raise


def shield(arg: Awaitable[Any]) -> Future:
    inner = _future_of(arg)
    if inner.done():
        return inner
    outer = Future(running_loop())
    inner.add_done_callback(lambda _: outer._settle(inner._value, inner._error, inner._state))
    return outer


class _Gathering(Work):
    __slots__ = ("_cancelling", "_children")

    def __init__(self, children: list[Future]) -> None:
        super().__init__(running_loop())
        self._children = children
        self._cancelling = False

    def cancel(self, msg: object = None) -> bool:
        if self.done():
            return False
        cancelled = [child for child in self._children if child.cancel(msg)]
        self._cancelling |= bool(cancelled)
        return bool(cancelled)


def gather(*awaitables: Awaitable[Any], return_exceptions: bool = False) -> Future:
    futures = {one: _future_of(one) for one in dict.fromkeys(awaitables)}
    outer = _Gathering(list(futures.values()))
    left = len(futures)

    def collect(child: Future) -> None:
        nonlocal left
        left -= 1
        if child._error is not None and not return_exceptions:
            outer._settle(None, child._error)
        elif left == 0 and outer._cancelling:
            outer._settle(None, CancelledError(), CANCELLED)
        elif left == 0:
            children = [futures[one] for one in awaitables]
            outer._settle([one._value if one._error is None else one._error for one in children])

    for future in futures.values():
        future.add_done_callback(collect)
    if not futures:
        outer._settle([])
    return outer


def _future_of(awaitable: Awaitable[Any]) -> Future:
    if isinstance(awaitable, Future):
        return awaitable
    if isinstance(awaitable, CoroutineType):
        return Task(awaitable)
    if not isinstance(awaitable, Awaitable):
        raise TypeError(f"a coroutine or a task is required, got {type(awaitable).__name__}")
    return Task(_awaiting(awaitable))


async def _awaiting(awaitable: Awaitable[Any]) -> Any:
    return await awaitable
