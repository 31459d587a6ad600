"""Skips the record for a line that nobody reads, because a record costs as much as several events.

A program must behave the same whether or not it is watched. So the message is always formatted, as `print`'s is, and a
record that could meet any code of the learner's is always made.
"""

from collections.abc import Mapping
from typing import Any

import wire
from logging_source import logging, variables
from small_sys import console

_PLAIN = frozenset((str, int, float, bool, type(None)))
_RESERVED = frozenset((*logging.LogRecord.__static_attributes__, "message", "asctime"))
"""`extra` may not have these keys."""

_log_in_full = logging.Logger._log


def log(
    self: Any, level: int, msg: object, args: Any, exc_info: Any = None, extra: Any = None, *rest: Any, **more: Any
) -> None:
    """Stands for `Logger._log`."""
    if not exc_info and not rest and not more and (extra is None or _is_plain(extra)) and _only_prints(self, level):
        try:
            msg = _message(msg, args)
        except Exception:
            # The handler meets the same error, and reports it.
            pass
        else:
            if not wire.watched:
                return
            args = ()
    _log_in_full(self, level, msg, args, exc_info, extra, *rest, **more)


def _message(msg: object, args: Any) -> str:
    if not args:
        return str(msg)
    first = args[0]
    # Asking an abstract class is slow here, because the guard has taken its cache.
    by_name = len(args) == 1 and hasattr(type(first), "keys") and isinstance(first, Mapping) and first
    return str(msg) % (first if by_name else args)


def _is_plain(extra: Any) -> bool:
    return type(extra) is dict and _RESERVED.isdisjoint(extra) and _PLAIN.issuperset(map(type, extra.values()))


def _only_prints(logger: Any, level: int) -> bool:
    """Whether a record would reach the console, and meet only the library's own classes on its way."""
    if type(logger) is not logging.Logger and type(logger) is not logging.RootLogger:
        return False
    if logger.filters or variables()["_logRecordFactory"] is not logging.LogRecord:
        return False
    prints = False
    while logger is not None:
        for handler in logger.handlers:
            if type(handler) is logging.NullHandler or level < handler.level:
                continue
            if type(handler) is not logging.StreamHandler or handler.filters or handler.stream is not console:
                return False
            if handler.formatter is not None and type(handler.formatter) is not logging.Formatter:
                return False
            prints = True
        logger = logger.parent if logger.propagate else None
    return prints
