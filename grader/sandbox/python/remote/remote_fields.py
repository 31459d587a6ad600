"""Tells the judge which fields of the learner's object have changed."""

from collections.abc import Sequence
from operator import attrgetter
from typing import Any

from remote_values import Values
from wire import DONE, Frame

_UNKNOWN = object()


class Fields:
    """Most events change nothing, and comparing a list with its copy costs far less than writing it."""

    __slots__ = ("keys", "read", "told", "values")

    def __init__(self, fields: Sequence[tuple[str, str]], values: Values) -> None:
        """`fields` are Python's names with the judge's."""
        names = [name for name, _ in fields]
        self.keys = [key for _, key in fields]
        self.read = attrgetter(*names) if len(names) > 1 else lambda holder: (getattr(holder, names[0]),)
        self.told: tuple[object, ...] = (_UNKNOWN,) * len(names)
        self.values = values

    def report(self, instance: object) -> Frame:
        now = self.read(instance)
        if now == self.told:
            return DONE
        told = [*self.told]
        changed = []
        for at in range(len(now)):
            value = now[at]
            if value is not told[at] and value != told[at]:
                changed.append(f'"{self.keys[at]}":{self.values.json_of(value)}')
                told[at] = value if type(value) is int else self.copy_of(value)
        self.told = tuple(told)
        return ("done", f"{{{','.join(changed)}}}")

    def copy_of(self, value: Any) -> object:
        """A value that could change in place together with its copy is written after every event."""
        if type(value) is not list and type(value) is not tuple:
            return value if value is None or isinstance(value, (int, str)) else _UNKNOWN
        frozen = None
        for item in value:
            if type(item) is not frozen:
                frozen = type(item)
                if id(frozen) not in self.values.frozen:
                    return _UNKNOWN
        return value[:]
