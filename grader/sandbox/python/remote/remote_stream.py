"""Offers a function that takes a listener, and returns a handle with `cancel`, as an asynchronous iterator."""

from collections import deque
from collections.abc import Callable, Iterable
from typing import Any, Self

import wire
from remote_calls import Callback, Holder, tell
from tasks import Future


class Stream:
    __slots__ = ("_handle", "_heard", "_read", "_waiting")

    def __init__(self, holder: Holder, name: str, given: Iterable[object], read: Callable[[Any], object]) -> None:
        """The listener follows the `given` arguments. `read` makes each item, or raises to end the stream."""
        self._read = read
        self._heard: deque[object] = deque()
        self._waiting: list[Future] = []
        self._handle: int | None = tell(holder, name, (*given, Callback(self._hear)))

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> Any:
        # An item leaves the queue only here, so a wait that is cancelled loses none.
        while not self._heard:
            if self._handle is None:
                raise StopAsyncIteration
            self._waiting.append(Future(wire.life.loop))
            await self._waiting[-1]
        try:
            return self._read(self._heard.popleft())
        except Exception:
            self.cancel()
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.cancel()

    def cancel(self) -> None:
        if self._handle is not None:
            tell(self._handle, "cancel")
        self._handle = None
        self._heard.clear()
        self._wake()

    def _hear(self, value: object) -> None:
        self._heard.append(value)
        self._wake()

    def _wake(self) -> None:
        while self._waiting:
            self._waiting.pop(0)._settle(None)
