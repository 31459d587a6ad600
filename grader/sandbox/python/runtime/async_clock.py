"""asyncio's view of virtual time: `sleep`, and the event loop that a learner sees. Both count in seconds."""

from collections.abc import Callable, Coroutine, Generator
from functools import partial
from math import isnan
from types import coroutine
from typing import Any

import wire
from async_life import FOR_EVER_MS
from futures import Future, running_loop
from missing import lacking_attribute
from tasks import Task

_SHORTEST_MS = 0.001
"""A wait for the last crumb before a deadline must still move the clock."""


def _milliseconds(seconds: float) -> float:
    """Drops the noise that floats add, because a timer may round up: 1.1 * 1000 is 1100.0000000000002."""
    milliseconds = seconds * 1000
    if milliseconds > FOR_EVER_MS:
        return FOR_EVER_MS
    if milliseconds % 1 == 0:
        return int(milliseconds)
    if isnan(milliseconds):
        raise ValueError("Invalid delay: NaN (not a number)")
    # `round` with a number of digits would go through text.
    return max((milliseconds * 1e6 + 0.5) // 1 / 1e6, _SHORTEST_MS)


async def sleep(delay: float, result: Any = None) -> Any:
    life = wire.life
    loop = running_loop()
    if not delay <= 0:
        await life.sleep(_milliseconds(delay))
    elif loop.yields < life.YIELDS_MAX:
        loop.yields += 1
        await _let_others_run()
    else:
        # Time would stand still in a loop that only yields. Such a loop gets no new allowance in its next event.
        await life.sleep(0)
        loop.yields = life.YIELDS_MAX
    return result


@coroutine
def _let_others_run() -> Generator[None]:
    yield


def time() -> float:
    return wire.life.now / 1000


class Handle:
    """A callback that the loop is going to call."""

    __slots__ = ("_planned",)

    def __init__(self, callback: Callable[..., object], arguments: tuple[object, ...]) -> None:
        running_loop()
        self._planned: Callable[[], object] | None = partial(callback, *arguments)

    def cancel(self) -> None:
        self._planned = None

    def cancelled(self) -> bool:
        return self._planned is None

    def _call_back(self, _: object) -> None:
        if self._planned is not None:
            self._planned()


class TimerHandle(Handle):
    __slots__ = ("_due_at", "_timer_id")

    def __init__(self, when: float, callback: Callable[..., object], arguments: tuple[object, ...]) -> None:
        super().__init__(callback, arguments)
        self._due_at = when
        life = wire.life
        left = when - life.now / 1000
        self._timer_id = life.set_timer(0 if left <= 0 else _milliseconds(left), self._fall_due)

    def cancel(self) -> None:
        self._planned = None
        wire.life.clear_timer(self._timer_id)

    def when(self) -> float:
        return self._due_at

    def _fall_due(self) -> None:
        wire.life.loop.ready.append((self._call_back, None))


class AbstractEventLoop:
    """It holds nothing, and acts for whichever life is running. So all lives can share one."""

    __slots__ = ()

    def __getattr__(self, name: str) -> Any:
        others = "call_at, call_later, call_soon, create_future, create_task and time"
        raise lacking_attribute(name, f"The judge’s event loop has no {name}. It has only {others}")

    def time(self) -> float:
        running_loop()
        return wire.life.now / 1000

    def create_future(self) -> Future:
        return Future()

    def create_task(self, coro: Coroutine[Any, Any, Any], *, name: object = None) -> Task:
        return Task(coro, name=name)

    def call_soon(self, callback: Callable[..., object], *args: object) -> Handle:
        handle = Handle(callback, args)
        running_loop().ready.append((handle._call_back, None))
        return handle

    def call_later(self, delay: float, callback: Callable[..., object], *args: object) -> TimerHandle:
        return self.call_at(time() + delay, callback, *args)

    def call_at(self, when: float, callback: Callable[..., object], *args: object) -> TimerHandle:
        return TimerHandle(when, callback, args)


_LOOP = AbstractEventLoop()


def get_running_loop() -> AbstractEventLoop:
    running_loop()
    return _LOOP
