"""Lets a program fail if it compares numbers with `is`.

CPython keeps one object for each int up to 256, and the suites seldom count higher. Such a program would pass here, and
fail in a cluster's 257th term. The language promises no such cache, so the program gets its numbers as other objects.
"""

import ast
from collections.abc import Callable
from typing import Any

import wire
from guard_shared import copy_of_int
from wire import Frame

_CACHED = range(257)
_COPIES = 31
"""They take turns, so two equal numbers are seldom one object."""
_copies = [[copy_of_int(number) for _ in range(_COPIES)] for number in _CACHED]
_copies_by_digits = {str(number): _copies[number] for number in _CACHED}

_ADVICE = "Compare with == here, not with “is”. The values were equal, but they were two objects."

doubted = False
"""Whether the program has an `is` that may compare numbers. The others are spared the copies' cost."""
_misled_lines: set[int | None] = set()


def is_doubtful(comparison: ast.Compare) -> bool:
    sides = [comparison.left, *comparison.comparators]
    return all(isinstance(sign, ast.Is | ast.IsNot) for sign in comparison.ops) and not any(map(_is_unique, sides))


def _is_unique(side: ast.expr) -> bool:
    """Whether it looks like None, a class, an enum's member or a sentinel. `is 0` works in every CPython too."""
    match side:
        case ast.Constant(int(number)):
            return number in _CACHED
        case ast.Constant(value):
            return value is None or value is ...
        case ast.Name(name) | ast.Attribute(attr=name):
            return name == "__class__" or name.lstrip("_")[:1].isupper()
        case ast.Call(ast.Name("type")):
            return True
    return False


def same(one: object, other: object) -> bool:
    """Stands for a doubtful `is`, and notes where it told equal values apart."""
    if one is other:
        return True
    if wire.watched and any(_equal_as(base, one, other) for base in (int, float, str)):
        _misled_lines.add(wire.current_line())
    return False


def _equal_as(base: Any, one: object, other: object) -> bool:
    """Runs none of the learner's code, which could otherwise tell that it is watched."""
    return issubclass(type(one), base) and base.__eq__(one, other) is True


def remarks() -> list[tuple[str, int]]:
    return [(_ADVICE, line) for line in sorted(filter(None, _misled_lines))]


def with_copied_numbers(handler: Callable[..., Frame]) -> Callable[..., Frame]:
    return lambda life, *values: handler(life, *[one if type(one) is str else copied(one, life) for one in values])


def copied(value: Any, life: Any) -> object:
    if type(value) is list:
        return [copied(item, life) for item in value]
    if type(value) is not int or value not in _CACHED:
        return value
    # Each life counts for itself, so that it behaves the same when it is replayed alone.
    life.numbers_copied = turn = life.numbers_copied + 1
    return _copies[value][turn % _COPIES]


def parsed_copy(digits: str) -> int:
    """The same for a scanner of JSON, which spares its result a walk."""
    copies = _copies_by_digits.get(digits)
    if copies is None:
        return int(digits)
    life = wire.life
    life.numbers_copied = turn = life.numbers_copied + 1
    return copies[turn % _COPIES]
