"""asyncio's `Event`, `Lock` and `Queue`, with which one life's tasks signal each other.

They belong to no loop, so a module may make them while it loads. namespaces.py puts their slots back after each life.
"""

from collections import deque
from collections.abc import Callable
from typing import Any

from futures import CancelledError, Future, absent


async def _stand_in(line: list[Future], place: Future) -> None:
    line.append(place)
    try:
        await place
    finally:
        line.remove(place)


class Event:
    __slots__ = ("_is_raised", "_waiting_line")

    def __init__(self) -> None:
        self._is_raised = False
        self._waiting_line: list[Future] = []

    def is_set(self) -> bool:
        return self._is_raised

    def set(self) -> None:
        self._is_raised = True
        for place in self._waiting_line:
            place._settle(None)

    def clear(self) -> None:
        self._is_raised = False

    async def wait(self) -> bool:
        if not self._is_raised:
            await _stand_in(self._waiting_line, Future())
        return True


class Lock:
    """It is fair: a task that finds it free still waits behind those that came earlier."""

    __slots__ = ("_is_taken", "_waiting_line")

    def __init__(self) -> None:
        self._is_taken = False
        self._waiting_line: list[Future] = []

    def locked(self) -> bool:
        return self._is_taken

    async def acquire(self) -> bool:
        if self._is_taken or not all(map(Future.cancelled, self._waiting_line)):
            try:
                await _stand_in(self._waiting_line, Future())
            except CancelledError:
                # It may have been this task's turn.
                self._offer_to_first()
                raise
        self._is_taken = True
        return True

    def release(self) -> None:
        if not self._is_taken:
            raise RuntimeError("Lock is not acquired.")
        self._is_taken = False
        self._offer_to_first()

    async def __aenter__(self) -> None:
        await self.acquire()

    async def __aexit__(self, *_: object) -> None:
        self.release()

    def _offer_to_first(self) -> None:
        if self._waiting_line and not self._is_taken:
            self._waiting_line[0]._settle(None)


class QueueEmpty(Exception):
    """`get_nowait` found no item."""


class QueueFull(Exception):
    """`put_nowait` found no room."""


def _wake_one(line: list[Future]) -> None:
    for place in line:
        if not place.done():
            place._settle(None)
            return


async def _wait_while(is_blocked: Callable[[], bool], line: list[Future]) -> None:
    while is_blocked():
        place = Future()
        try:
            await _stand_in(line, place)
        except CancelledError:
            # A task that was woken and then cancelled leaves its item, or its room, to the next.
            if not place.cancelled() and not is_blocked():
                _wake_one(line)
            raise


class Queue:
    __slots__ = ("_all_done", "_getting_line", "_items_max", "_open_items", "_putting_line", "_queued_items")

    shutdown = absent("queues", "shutdown")

    def __init__(self, maxsize: int = 0) -> None:
        self._items_max = maxsize
        self._queued_items: deque[Any] = deque()
        self._getting_line: list[Future] = []
        self._putting_line: list[Future] = []
        self._open_items = 0
        """How many items still lack their `task_done`."""
        self._all_done = Event()

    def __class_getitem__(cls, _item: object) -> type:
        return cls

    @property
    def maxsize(self) -> int:
        return self._items_max

    def qsize(self) -> int:
        return len(self._queued_items)

    def empty(self) -> bool:
        return not self._queued_items

    def full(self) -> bool:
        return 0 < self._items_max <= len(self._queued_items)

    async def put(self, item: Any) -> None:
        await _wait_while(self.full, self._putting_line)
        self.put_nowait(item)

    def put_nowait(self, item: Any) -> None:
        if self.full():
            raise QueueFull
        self._queued_items.append(item)
        self._open_items += 1
        self._all_done.clear()
        _wake_one(self._getting_line)

    async def get(self) -> Any:
        await _wait_while(self.empty, self._getting_line)
        return self.get_nowait()

    def get_nowait(self) -> Any:
        if self.empty():
            raise QueueEmpty
        _wake_one(self._putting_line)
        return self._queued_items.popleft()

    def task_done(self) -> None:
        if self._open_items == 0:
            raise ValueError("task_done() called too many times")
        self._open_items -= 1
        if self._open_items == 0:
            self._all_done.set()

    async def join(self) -> None:
        if self._open_items:
            await self._all_done.wait()
