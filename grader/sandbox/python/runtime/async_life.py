"""A life whose program may await. It has an event loop, and its sleeps are the judge's timers."""

from functools import partial

from life import Life
from tasks import Future, Loop
from values import foreign
from wire import DONE, Frame

FOR_EVER_MS = 10**12
"""Stands for an infinite wait, which JSON cannot hold."""


class AsyncLife(Life):
    __slots__ = ("loop",)

    FAILS_ON_FORGOTTEN_ERROR = False
    """Whether an error in a forgotten task ends the life. Otherwise it becomes a remark."""

    def __init__(self) -> None:
        super().__init__()
        self.loop = Loop(self.sleep)

    def sleep(self, milliseconds: float) -> Future:
        if not isinstance(milliseconds, (int, float)):
            raise TypeError(f"sleep takes a number, not {foreign(milliseconds).description}")
        future = Future(self.loop)
        self.set_timer(min(float(milliseconds), FOR_EVER_MS), partial(future._settle, None))
        return future

    def report(self) -> Frame:
        """Runs every task until it waits for the judge."""
        self.loop.run()
        return DONE
