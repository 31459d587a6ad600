"""Finds the errors that leave a task and that the program never retrieves.

CPython logs such an error when it frees the task, at a moment that depends on its collector. Here only the program and
virtual time decide. A watched life runs the same steps as any other, so a program cannot tell the two apart.
"""

import gc
from functools import partial
from typing import NamedTuple
from weakref import ref

import wire
from failure import described
from wire import DONE, Frame

PATIENCE_MS = 10_000
"""How long a program that still holds the task has to retrieve its error."""
_REMARKED_MAX = 100


class Held(NamedTuple):
    task: object
    """Keeps its id from being used again."""
    text: str
    line: int | None
    timer: int | None


_of_watched_lives: list[Unretrieved] = []


class Unretrieved:
    """One life's errors, by the ids of their tasks."""

    __slots__ = ("fresh", "held", "overdue")

    def __init__(self) -> None:
        self.fresh: dict[int, tuple[object, BaseException, object]] = {}
        """Those of this event, with the lines that started their tasks."""
        self.held: dict[int, Held] = {}
        self.overdue: Held | None = None

    def note(self, task: object, error: BaseException, start_line: object) -> None:
        self.fresh[id(task)] = (task, error, start_line)

    def excuse(self, task: object) -> None:
        self.fresh.pop(id(task), None)
        if held := self.held.pop(id(task), None):
            wire.life.clear_timer(held.timer)

    def review(self, *, fails: bool) -> Frame:
        """Ends an event that has fresh or overdue errors."""
        if self.overdue:
            return ("failed", self.overdue.text, self.overdue.line)
        life = wire.life
        # An error's traceback refers to its task, so only the description is kept.
        suspects = [(ref(task), *_describe(error, line)) for task, error, line in [*self.fresh.values()]]
        if fails:
            self.fresh.clear()
            gc.collect()
        for reference, text, line in suspects:
            task = reference()
            if task is None:
                return ("failed", text, line)
            if fails:
                timer = life.set_timer(PATIENCE_MS, partial(self.lose_patience, id(task)))
                self.held[id(task)] = Held(task, text, line, timer)
            elif life.watched and len(self.held) < _REMARKED_MAX:
                self.held[id(task)] = Held(task, text, line, None)
        self.fresh.clear()
        if life.watched and self not in _of_watched_lives:
            _of_watched_lives.append(self)
        return DONE

    def lose_patience(self, task_id: int) -> None:
        self.overdue = self.held.pop(task_id, None)


def _describe(error: BaseException, start_line: object) -> tuple[str, int | None]:
    text, line = described(error)
    headline, newline, frames = text.partition("\n")
    fallback = start_line if type(start_line) is int else None
    return f"{headline.removesuffix('.')}; no one awaited its task{newline}{frames}", line or fallback


def remarks() -> list[tuple[str, int | None]]:
    """One for each line at which a watched life left an error behind."""
    errors = [held for life in _of_watched_lives for held in life.held.values()]
    headlines = {held.line: held.text.partition("\n")[0] for held in errors}
    return [(f"{headline}.", line) for line, headline in headlines.items()]
