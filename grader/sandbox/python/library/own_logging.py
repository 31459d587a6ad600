"""The `logging` module as a learner sees it: each life has its own loggers, handlers and levels."""

from types import ModuleType
from typing import Any, NoReturn

import logging_shortcut
import logging_system
import wire
from guard_attributes import OPEN
from logging_source import logging, variables
from missing import lacking

_VARIABLES = ("root", "lastResort")
_UNLISTED = ("Filterer", "PercentStyle", "PlaceHolder", "RootLogger", "StrFormatStyle", "StringTemplateStyle")
"""Public, although `__all__` leaves them out."""


class PlaceHolder:
    """CPython's has loggers as a dict's keys, which restoring.py cannot put back."""

    def __init__(self, logger: object) -> None:
        self.loggers = [logger]

    def append(self, logger: object) -> None:
        self.loggers.append(logger)

    @property
    def loggerMap(self) -> dict[object, None]:
        return dict.fromkeys(self.loggers)


class _StartTime:
    """A record subtracts this from its time, for `relativeCreated`."""

    def __rsub__(self, time_ns: int) -> int:
        return time_ns - round(wire.life.epoch_ms * 1_000) * 1_000


def _no_files(*_: object, **__: object) -> NoReturn:
    advice = "Use StreamHandler, or basicConfig without a filename."
    raise lacking(NameError, f"logging.FileHandler is not available here. {advice}")


def _variable(name: str) -> Any:
    if name in _VARIABLES:
        return variables()[name]
    raise AttributeError(f"module 'logging' has no attribute {name!r}")


def module() -> ModuleType:
    logging.PlaceHolder = PlaceHolder
    logging._startTime = _StartTime()
    # No process exits and no warning shows, so neither needs its list or hook, which all nodes would share.
    logging._addHandlerRef = lambda handler: None
    logging.captureWarnings = lambda capture: None
    logging.FileHandler.__init__ = _no_files
    logging.Formatter.formatTime = logging_system.format_time
    logging.Logger.findCaller = logging_system.find_caller
    logging.Logger._log = logging_shortcut.log
    OPEN.add(id(logging.LogRecord))

    made = ModuleType("logging")
    names = [name for name in (*logging.__all__, *_UNLISTED) if name not in _VARIABLES]
    vars(made).update({name: getattr(logging, name) for name in names}, __getattr__=_variable)
    return made
