"""Runs a program on CPython's own asyncio, in virtual time, for asyncio.test.ts to compare."""

import asyncio
import asyncio.taskgroups
from collections.abc import Callable
from typing import Any


class VirtualLoop(asyncio.BaseEventLoop):
    """As in the judge, time moves only when no task can run, and timers fire one by one."""

    def __init__(self) -> None:
        super().__init__()
        self.now = 0.0
        self.timers: list[Any] = []
        self._selector = self

    def time(self) -> float:
        return self.now

    def call_at(self, when: float, callback: Callable[..., object], *args: Any, context: Any = None) -> Any:
        self.timers.append(asyncio.TimerHandle(when, callback, args, self, context))
        return self.timers[-1]

    def select(self, timeout: float | None) -> list[Any]:
        """The loop passes None if it has nothing to do."""
        self.timers = sorted((one for one in self.timers if not one.cancelled()), key=lambda one: round(one.when(), 9))
        if timeout is None and self.timers:
            self.now = max(self.now, round(self.timers[0].when(), 9))
            self.call_soon(self.timers.pop(0)._run)
        elif timeout is None:
            self.stop()
        return []

    def _process_events(self, _: object) -> None: ...

    def call_exception_handler(self, context: object) -> None: ...


class OrderedSet(dict[object, None]):
    def add(self, member: object) -> None:
        self[member] = None

    def discard(self, member: object) -> None:
        self.pop(member, None)


# CPython's TaskGroup cancels its tasks in the order of their addresses. The judge's takes the oldest first.
asyncio.taskgroups.__dict__["set"] = OrderedSet


def on_cpython(source: str) -> str:
    """What the program has logged once nothing is left to do."""
    # Pyodide has installed a loop of its own.
    asyncio._set_running_loop(None)
    names: dict[str, Any] = {}
    exec(source, names)
    loop = VirtualLoop()
    main = loop.create_task(names["main"]())
    loop.run_forever()
    main.result()
    return "\n".join(names["lines"])
