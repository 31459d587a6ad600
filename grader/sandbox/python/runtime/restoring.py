"""Puts a module's variables back, so that a program that keeps a tally or a cache can still be lent again.

It does what it can without running any of the learner's code. namespaces.py then checks the result.
"""

from collections import deque
from collections.abc import Callable
from functools import _lru_cache_wrapper
from operator import is_
from typing import Any

type Undo = Callable[[], bool]
"""Puts one thing back as it was, and tells whether it had changed."""

type Slot = tuple[Any, object]
"""A descriptor, and the object or cell that it reads."""

EMPTY = object()
_PLAIN_KEYS = frozenset(map(id, (str, int, float, bool, bytes, type(None))))
"""Looking one of these up among others of them calls no `__eq__` of the learner's."""


def value_in(slot: Slot) -> object:
    try:
        return slot[0].__get__(slot[1])
    except AttributeError, ValueError:
        return EMPTY


def of_slot(slot: Slot) -> Undo:
    saved = value_in(slot)
    descriptor, holder = slot

    def undo() -> bool:
        if value_in(slot) is saved:
            return False
        if saved is EMPTY:
            descriptor.__delete__(holder)
        else:
            descriptor.__set__(holder, saved)
        return True

    return undo


def of_collection(one: Any) -> Undo:
    if not one:
        return lambda: _emptied(one)
    if isinstance(one, dict):
        return _of_entries(one, lambda key, value: dict.__setitem__(one, key, value), dict.__delitem__.__get__(one))
    # A set's order depends on its past, so one that had members cannot be put back.
    return _of_sequence(one) if isinstance(one, list | deque) else _give_up


def of_class(cls: type, attributes: dict[str, Any]) -> Undo:
    """Writing to its dict directly would leave CPython's method cache behind."""
    return _of_entries(attributes, type.__setattr__.__get__(cls), type.__delattr__.__get__(cls))


def of_cache(cached: Any) -> Undo:
    def undo() -> bool:
        _lru_cache_wrapper.cache_clear(cached)
        return True

    return undo


def _give_up() -> bool:
    return False


def _emptied(one: Any) -> bool:
    had_members = bool(one)
    one.clear()
    return had_members


def _of_sequence(one: list[Any] | deque[Any]) -> Undo:
    saved = [*one]

    def undo() -> bool:
        if len(one) == len(saved) and all(map(is_, one, saved, strict=True)):
            return False
        one.clear()
        one.extend(saved)
        return True

    return undo


def _has_plain_keys(one: dict[Any, Any]) -> bool:
    return _PLAIN_KEYS.issuperset(map(id, map(type, one)))


def _of_entries(one: dict[Any, Any], put: Callable[[Any, Any], None], remove: Callable[[Any], None]) -> Undo:
    if not _has_plain_keys(one):
        return _give_up
    saved = dict(dict.items(one))

    def undo() -> bool:
        if not _has_plain_keys(one):
            return False
        added = [key for key in one if key not in saved]
        changed = [key for key, value in saved.items() if dict.get(one, key, EMPTY) is not value]
        for key in added:
            remove(key)
        for key in changed:
            put(key, saved[key])
        return bool(added or changed)

    return undo
