"""The only way out of the interpreter. The judge reads `calls` in place, when one needs an answer or the event ends."""

import sys
from marshal import loads
from posix import write
from typing import Any

from values import plain

type Frame = tuple[Any, ...]

SOLUTION = "solution.py"
DONE: Frame = ("done",)
"""Ends an event after which there is nothing new to report. It costs less than any other frame."""

# These agree with transport/interpreter.ts.
_JUDGE = 3
_HEARD, _UNREADABLE = 0, 1
inbox = bytearray(1 << 20)

_CALLS_MAX = 500
_LONG_TEXT_MIN = 2_000
_WAITING_TEXT_MAX = 800_000
"""More would fill the learner's heap, and might be more than the judge reads at once."""

life: Any = None
"""The life whose event is running."""
watched = False
"""Whether that life reports its lines and output."""
calls: list[Frame] = []


class Stopped(BaseException):
    """The judge has ended the event, as it does after a misused call."""


def call(frame: Frame) -> None:
    """Makes a call that has no answer. Put no list in it that the learner could still change."""
    if watched:
        calls.append(("line", current_line()))
    calls.append(frame)
    last = frame[-1]
    if len(calls) > _CALLS_MAX or (type(last) is str and len(last) >= _LONG_TEXT_MIN and _has_much_text()):
        flush()


def _has_much_text() -> bool:
    return sum(len(frame[-1]) for frame in calls if type(frame[-1]) is str) > _WAITING_TEXT_MAX


def ask(frame: Frame) -> Any:
    """Makes a call, and returns its answer."""
    if watched:
        calls.append(("line", current_line()))
    calls.append(frame)
    flush()
    return loads(inbox)


def flush() -> None:
    """Has the judge read the calls now. The write only rings its bell."""
    status = write(_JUDGE, b"")
    if status == _UNREADABLE:
        simplify()
        status = write(_JUDGE, b"")
    calls.clear()
    if status != _HEARD:
        raise Stopped


def simplify() -> None:
    """Leaves only what transport/read-frames.ts can read. Few events need it."""
    calls[:] = plain(calls)  # pyright: ignore[reportCallIssue, reportArgumentType]


def current_line() -> int | None:
    frame = sys._getframe()
    while frame and frame.f_code.co_filename != SOLUTION:
        frame = frame.f_back
    return frame.f_lineno if frame else None
