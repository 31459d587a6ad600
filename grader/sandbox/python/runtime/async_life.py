"""A life whose program may await. It has an event loop, and its sleeps are the judge's timers."""

from functools import partial

from forgotten import Unretrieved
from futures import Future, Loop, Sleep
from life import Life
from tasks import Task, Work
from values import foreign
from wire import DONE, Frame

FOR_EVER_MS = 10**12
"""Stands for an infinite wait, which JSON cannot hold."""


class AsyncLife(Life):
    __slots__ = ("handler", "loop", "unretrieved")

    FAILS_ON_FORGOTTEN_ERROR = False
    """Whether an error in a forgotten task ends the life. Otherwise it becomes a remark."""
    YIELDS_MAX = 200
    """How often in one event `asyncio.sleep(0)` only lets other tasks run. After that it sets a timer."""
    WAIT_FOR_STARTS_A_TASK = False
    """Whether `wait_for` gives its coroutine a task, as CPython 3.11 did, and sets its timer after that task's call."""

    def __init__(self) -> None:
        super().__init__()
        self.loop = Loop()
        self.unretrieved = Unretrieved()
        self.handler: Task | None = None
        """The task that owes the judge an answer."""

    def sleep(self, milliseconds: float) -> Future:
        """Cancelling the future clears the timer."""
        if type(milliseconds) is not int or not 0 <= milliseconds < FOR_EVER_MS:
            if not isinstance(milliseconds, (int, float)):
                raise TypeError(f"sleep takes a number, not {foreign(milliseconds).description}")
            milliseconds = min(float(milliseconds), FOR_EVER_MS)
        future = Sleep(self.loop)
        future._timer_id = self.set_timer(milliseconds, partial(future._settle, None))
        return future

    def wait(self) -> tuple[int | None, float] | None:
        awaited = self.handler and self.handler._awaited
        # Unlike `isinstance`, this cannot run the learner's code.
        return self.awaits.get(id(awaited)) if issubclass(type(awaited), Work) else None

    def report(self) -> Frame:
        """Runs every task until it waits for the judge."""
        self.loop.run()
        return self.review()

    def review(self) -> Frame:
        errors = self.unretrieved
        return errors.review(fails=self.FAILS_ON_FORGOTTEN_ERROR) if errors.fresh or errors.overdue else DONE
