"""The system that `logging` sees: one thread, a virtual clock, the console, and only the learner's frames."""

import collections.abc
import io
import re
import sys
import time
from collections.abc import Iterator
from functools import lru_cache
from types import FrameType, SimpleNamespace, TracebackType
from typing import Any

import wire
from small_sys import console
from wire import SOLUTION


def _nothing(*_: object) -> None:
    pass


class _Lock:
    __slots__ = ()
    acquire = release = __enter__ = __exit__ = _nothing


def _time_ns() -> int:
    life = wire.life
    if life is None:
        return 0
    # A module that has seen this life's time must not be lent to another.
    life.had_effects = True
    return round((life.epoch_ms + life.now) * 1_000) * 1_000


@lru_cache(maxsize=16)
def _second_as_text(pattern: str, second: int) -> str:
    return time.strftime(pattern, time.localtime(second))


def format_time(self: Any, record: Any, datefmt: Any = None) -> str:
    """Stands for `Formatter.formatTime`, which works the date out anew for each line. The cache has only plain keys."""
    pattern = datefmt or self.default_time_format
    created = record.created
    if self.converter is time.localtime and type(pattern) is str and type(created) is float:
        text = _second_as_text(pattern, int(created // 1))
    else:
        text = time.strftime(pattern, self.converter(created))
    return text if datefmt or not self.default_msec_format else self.default_msec_format % (text, record.msecs)


def _place(frame: FrameType, line: int) -> str:
    return f'  File "{SOLUTION}", line {line}, in {frame.f_code.co_name}\n'


def _callers(count: int | None = None) -> list[FrameType]:
    """The innermost comes first."""
    frames: list[FrameType] = []
    frame = sys._getframe()
    while frame := frame.f_back:
        if frame.f_code.co_filename == SOLUTION:
            frames.append(frame)
            if len(frames) == count:
                break
    return frames


def _stack(frames: list[FrameType]) -> str:
    return "".join(_place(frame, frame.f_lineno) for frame in reversed(frames))


def find_caller(_: object, stack_info: bool = False, stacklevel: int = 1) -> tuple[str, int, str, str | None]:
    """Stands for `Logger.findCaller`, which would walk on into the driver."""
    frames = _callers(None if stack_info else stacklevel)
    if not frames:
        return "(unknown file)", 0, "(unknown function)", None
    frames = frames[max(stacklevel, 1) - 1 :] or frames[-1:]
    stack = f"Stack (most recent call last):\n{_stack(frames).rstrip()}" if stack_info else None
    return SOLUTION, frames[0].f_lineno, frames[0].f_code.co_name, stack


def _exception_lines(error: Any, seen: set[int]) -> Iterator[str]:
    """CPython's `traceback` would show the driver, and reads any attribute to make its suggestions."""
    seen.add(id(error))
    if isinstance(error, BaseException):
        cause, context = error.__cause__, error.__context__
        if cause is not None and id(cause) not in seen:
            yield from _exception_lines(cause, seen)
            yield "\nThe above exception was the direct cause of the following exception:\n\n"
        elif context is not None and id(context) not in seen and not error.__suppress_context__:
            yield from _exception_lines(context, seen)
            yield "\nDuring handling of the above exception, another exception occurred:\n\n"
        if places := [*_places(error.__traceback__)]:
            yield "Traceback (most recent call last):\n"
            yield from places
    kind = type(error)
    name = kind.__qualname__ if kind.__module__ == "builtins" else f"{kind.__module__}.{kind.__qualname__}"
    message = str(error)
    yield f"{name}: {message}\n" if message else f"{name}\n"
    yield from (f"{note}\n" for note in getattr(error, "__notes__", ()))


def _places(step: object) -> Iterator[str]:
    while type(step) is TracebackType:
        if step.tb_frame.f_code.co_filename == SOLUTION:
            yield _place(step.tb_frame, step.tb_lineno)
        step = step.tb_next


def _print_exception(*given: object, limit: None, file: Any) -> None:
    """`given` is an exception, or the three values of `sys.exc_info`."""
    file.write("".join(_exception_lines(given[0] if len(given) == 1 else given[1], set())))


_thread = SimpleNamespace(name="MainThread")
_paths = SimpleNamespace(
    normcase=str,
    dirname=_nothing,
    basename=lambda path: path.rpartition("/")[2],
    splitext=lambda name: name.rsplit(".", 1),
)

IMPORTS: dict[str, object] = {
    "atexit": SimpleNamespace(register=_nothing),
    "collections": collections,
    "io": io,
    "os": SimpleNamespace(path=_paths, getpid=lambda: 1),
    "re": re,
    "sys": SimpleNamespace(stderr=console, exc_info=sys.exc_info, exception=sys.exception, modules={}),
    "threading": SimpleNamespace(RLock=_Lock, get_ident=lambda: 1, current_thread=lambda: _thread),
    "time": SimpleNamespace(time_ns=_time_ns, localtime=time.localtime, strftime=time.strftime),
    "traceback": SimpleNamespace(
        print_exception=_print_exception, print_stack=lambda _, file: file.write(_stack(_callers()))
    ),
    "warnings": SimpleNamespace(warn=_nothing),
    # A weak reference would show when the collector runs.
    "weakref": SimpleNamespace(WeakValueDictionary=dict),
}
"""What takes the place of each module that `logging` imports."""
