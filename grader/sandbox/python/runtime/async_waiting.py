"""asyncio's ways to wait for other tasks: `gather`, `wait` and `shield`."""

from collections.abc import Awaitable, Iterable
from types import CoroutineType
from typing import Any

from async_clock import get_running_loop
from futures import CancelledError, Future
from tasks import Work, ensure_future

FIRST_COMPLETED = "FIRST_COMPLETED"
FIRST_EXCEPTION = "FIRST_EXCEPTION"
ALL_COMPLETED = "ALL_COMPLETED"


def _pass_on(error: BaseException, inner: Future, outer: Work) -> None:
    """From now on it is `outer` that someone must await."""
    if isinstance(inner, Work) and not outer.done():
        outer._start_line = inner._start_line
    outer._settle_unseen(error)


class _Gathering(Work):
    __slots__ = ("_gathered", "_was_cancelled")

    def __init__(self, children: list[Future]) -> None:
        super().__init__()
        self._gathered = children
        self._was_cancelled = False

    def cancel(self, msg: object = None) -> bool:
        if self.done():
            return super().cancel(msg)
        cancelled = [child for child in self._gathered if child.cancel(msg)]
        self._was_cancelled |= bool(cancelled)
        return bool(cancelled)


def gather(*awaitables: Awaitable[Any], return_exceptions: bool = False) -> Future:
    futures = {one: ensure_future(one) for one in dict.fromkeys(awaitables)}
    children = [futures[one] for one in awaitables]
    outer = _Gathering(children)
    left = len(futures)

    def collect(child: Future) -> None:
        nonlocal left
        left -= 1
        child._retrieve()
        if child._error is not None and not return_exceptions:
            _pass_on(child._error, child, outer)
        elif left == 0 and outer._was_cancelled:
            outer._settle(None, child._error if child.cancelled() else CancelledError())
        elif left == 0:
            outer._settle([one._value if one._error is None else one._error for one in children])

    for future in futures.values():
        if future.done():
            collect(future)
        else:
            future.add_done_callback(collect)
    if not futures:
        outer._settle([])
    return outer


async def wait(
    fs: Iterable[Future], *, timeout: float | None = None, return_when: str = ALL_COMPLETED
) -> tuple[set[Future], set[Future]]:
    """The guard gives all futures one hash, so no address decides the order of the two sets."""
    futures = _distinct_futures(fs)
    if return_when not in (FIRST_COMPLETED, FIRST_EXCEPTION, ALL_COMPLETED):
        raise ValueError(f"Invalid return_when value: {return_when}")
    enough = Work()
    left = len(futures)

    def count(future: Future) -> None:
        nonlocal left
        left -= 1
        # Looking at an error retrieves it, so the last future's is left to the program.
        if left == 0 or return_when == FIRST_COMPLETED or (return_when == FIRST_EXCEPTION and _has_raised(future)):
            enough._settle(None)

    expiry = None if timeout is None else get_running_loop().call_later(timeout, enough._settle, None)
    for future in futures:
        future.add_done_callback(count)
    try:
        await enough
    finally:
        if expiry is not None:
            expiry.cancel()
        for future in futures:
            future.remove_done_callback(count)
    return {one for one in futures if one.done()}, {one for one in futures if not one.done()}


def _has_raised(future: Future) -> bool:
    return not future.cancelled() and future.exception() is not None


def _distinct_futures(given: Iterable[Future]) -> list[Future]:
    if isinstance(given, Future | CoroutineType):
        raise TypeError(f"expect a list of futures, not {type(given).__name__}")
    futures = list(dict.fromkeys(given))
    if not futures:
        raise ValueError("Set of Tasks/Futures is empty.")
    if not all(isinstance(one, Future) for one in futures):
        raise TypeError("asyncio.wait takes only tasks and futures. Give each coroutine to asyncio.create_task first")
    return futures


def shield(arg: Awaitable[Any]) -> Future:
    inner = ensure_future(arg)
    if inner.done():
        return inner
    outer = Work()

    def copy_outcome(_: Future) -> None:
        # Once no one waits for the shield, an error behind it is a forgotten one.
        if outer.done():
            return
        if inner.cancelled():
            outer.cancel()
        elif (error := inner.exception()) is not None:
            _pass_on(error, inner, outer)
        else:
            outer._settle(inner._value)

    inner.add_done_callback(copy_outcome)
    return outer
