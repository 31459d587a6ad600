"""Turns a learner's values into those that a frame can carry, without running any of the learner's code."""

from enum import Enum

_DEPTH_MAX = 8
_NAME_LENGTH_MAX = 30

plain_enums: list[tuple[str, int | None]] = []
"""For missing.py: the name and line of the last plain Enum that the judge was given in this execution, if any."""


class Foreign:
    """A value that the suite will refuse, and how its sentence describes it."""

    __slots__ = ("description",)

    def __init__(self, description: str) -> None:
        self.description = description


def foreign(value: object) -> Foreign:
    kind = type(value)
    if kind is Foreign:
        return value  # pyright: ignore[reportReturnType]
    if value is None or kind is bool or kind is float:
        return Foreign(repr(value))
    name = kind.__name__[:_NAME_LENGTH_MAX]
    if issubclass(kind, type):
        return Foreign("a class")
    if issubclass(kind, Enum):
        if not issubclass(kind, str | int):
            line = type.__dict__["__dict__"].__get__(kind).get("__firstlineno__")
            plain_enums[:] = [(str.__str__(name), line if type(line) is int else None)]
        return Foreign(f"a member of the enum {name}")
    return Foreign(f"{'an' if name[:1].lower() in 'aeio' else 'a'} {name}")


def plain(value: object, depth: int = 0) -> object:
    """A subclass of str, int, float, list or tuple counts as its base. Any other value is described."""
    kind = type(value)
    if issubclass(kind, str):
        return str.__str__(value)  # pyright: ignore[reportArgumentType]
    if value is None or kind is bool:
        return value
    if issubclass(kind, int):
        return int.__add__(value, 0)  # pyright: ignore[reportArgumentType]
    if issubclass(kind, float):
        return float.__add__(value, 0.0)  # pyright: ignore[reportArgumentType]
    for base in (list, tuple):
        if issubclass(kind, base) and depth < _DEPTH_MAX:
            return [plain(item, depth + 1) for item in base.__iter__(value)]  # pyright: ignore[reportArgumentType]
    return foreign(value)


def attribute(holder: object, name: str) -> object:
    """Reads an attribute that the contract requires. An error inside a property is the learner's, and propagates."""
    try:
        return getattr(holder, name)
    except AttributeError as error:
        if error.obj is holder and error.name == name:
            return Foreign("missing")
        raise
