"""The learner's `print`. It always formats its arguments, so a program cannot tell whether anyone is reading."""

from typing import Any

import wire

_LENGTH_MAX = 10_000

_unfinished = ""
"""A line that has no end yet."""


def print(
    *values: object, sep: str | None = " ", end: str | None = "\n", file: Any = None, flush: bool = False
) -> None:
    global _unfinished
    text = (" " if sep is None else sep).join(map(str, values)) + ("\n" if end is None else end)
    if file is not None:
        file.write(text)
        return
    if wire.watched:
        lines, newline, rest = "".join((_unfinished, text)).rpartition("\n")
        _unfinished = rest[:_LENGTH_MAX]
        if newline:
            wire.call(("print", lines if len(lines) <= _LENGTH_MAX else f"{lines[:_LENGTH_MAX]}…"))


def finish_line() -> None:
    """Call it when a watched event ends."""
    global _unfinished
    if _unfinished:
        wire.calls.append(("print", _unfinished))
        _unfinished = ""
