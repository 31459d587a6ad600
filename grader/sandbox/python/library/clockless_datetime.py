"""CPython's `datetime`, without the few methods that need what the judge lacks."""

from datetime import date, datetime, time, timedelta, timezone
from typing import Any, NoReturn

from guard_shared import patch
from missing import lacking

_NO_CLOCK = "Time is virtual: use the environment's now(), if there is one, which counts milliseconds."


def mend() -> None:
    for cls, name in ((datetime, "now"), (datetime, "utcnow"), (date, "today")):
        _withhold(cls, name, _NO_CLOCK)
    # It needs the locale, and a cache that all nodes would share.
    for cls in (date, datetime, time):
        _withhold(cls, "strptime", "Use fromisoformat.")


def _withhold(cls: type, name: str, advice: str) -> None:
    def withheld(owner: type, *_: object, **__: object) -> NoReturn:
        raise lacking(NameError, f"{owner.__name__}.{name}() is not available here. {advice}")

    patch(cls, name, classmethod(withheld))


def is_constant(one: Any) -> bool:
    """Whether it is a value of this module's with no part of the learner's, which the collector would not see."""
    kind = type(one)
    if kind is datetime or kind is time:
        return one.tzinfo is None or is_constant(one.tzinfo)
    if kind is timezone:
        return type(one.utcoffset(None)) is timedelta and type(one.tzname(None)) is str
    return kind is timedelta or kind is date
