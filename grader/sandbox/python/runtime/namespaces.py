"""Gives each life a module instance of its own.

Executing a module with a few dataclasses costs more than all the events of a life, and a verdict has thousands of
lives. So an instance is lent again, but only if everything that it reaches is exactly as it was after its execution.
"""

import gc
import marshal
import re
from collections import OrderedDict, defaultdict, deque
from collections.abc import Callable
from itertools import chain
from operator import attrgetter, is_
from types import CellType, CodeType, MemberDescriptorType
from typing import Any

import guard

type Slot = tuple[Any, object]
"""A descriptor, and the object or cell that it reads."""

_HEAP_TYPE = 1 << 9
_UNCHANGING = frozenset((int, float, complex, str, bytes, bool, range, type(None), type(...), CodeType, re.Pattern))
_SIZED = (dict, list, set, deque)
_FIXED = {
    *("tuple", "frozenset", "method", "mappingproxy", "GenericAlias", "Union", "builtin_function_or_method"),
    *("member_descriptor", "getset_descriptor", "method_descriptor", "wrapper_descriptor", "_tuplegetter"),
}
"""Built-in kinds that cannot change, although their parts may."""
_TRANSPARENT = {
    *("object", "type", "function", "cell", "property", "classmethod"),
    *("staticmethod", "partial", "str", "int", "float", "dict"),
    *("list", "set", "deque", "defaultdict", "SimpleNamespace", "TypeAliasType"),
    *("TypeVar", "Generic"),
}
"""Built-in kinds whose whole state the collector sees. An iterator or a bytearray, say, has more."""
_MISSES_MAX = 20

_name_of = attrgetter("__name__", "__qualname__")
_code = b""
_idle: list[Lent] = []
_hits = _misses = 0


class Lent:
    __slots__ = ("classes", "dicts", "empty", "holders", "namespace", "sized", "state")

    def __init__(self, namespace: dict[str, Any]) -> None:
        self.namespace = namespace
        self.holders: list[Any] = []
        self.dicts: list[Any] = []
        self.sized: list[Any] = []
        self.classes: list[type] = []
        self.empty: list[Slot] = []
        """The collector skips these, so it would not show a value that has moved into one."""
        self.state: tuple[list[object], list[object]] | None = None
        """None if it cannot be lent again."""

    def read(self) -> tuple[list[object], list[object]]:
        """The objects that it holds, how they are divided among lists and slots, and its classes' names."""
        held = gc.get_referents(*self.holders)
        held.extend(chain.from_iterable(self.dicts))
        return held, [*map(len, self.sized), *map(_name_of, self.classes), *map(_is_empty, self.empty)]


def prepare(code: CodeType) -> None:
    global _code
    _code = marshal.dumps(code)


def borrow(watched: bool, had_effects: Callable[[], bool]) -> Lent:
    """A watched life executes the module, so that its output shows.

    `had_effects` tells whether the module has just used the life's seed, which each life must then do for itself.
    """
    global _hits, _misses
    if _idle and not watched:
        _hits += 1
        return _idle.pop()
    _misses += 1
    lent = Lent(guard.new_namespace())
    # Each instance gets its own code, because the interpreter specialises code for the classes that it meets.
    exec(marshal.loads(_code), lent.namespace)
    if _misses <= _MISSES_MAX + _hits and not had_effects() and _find_holders(lent):
        lent.state = lent.read()
    return lent


def give_back(lent: Lent) -> None:
    if lent.state is None:
        return
    (held, shape), (held_before, shape_before) = lent.read(), lent.state
    if len(held) == len(held_before) and shape == shape_before and all(map(is_, held, held_before, strict=True)):
        for each in lent.sized:
            # An emptied set remembers its past, which would show in the order of its next members.
            if not each:
                each.clear()
        _idle.append(lent)


def _find_holders(lent: Lent) -> bool:
    """Lists everything that could change. False if some of it cannot be watched."""
    # The image's objects are frozen, so the collector lists only this submission's.
    recent = set(map(id, gc.get_objects()))
    seen: set[int] = set()
    pending: list[Any] = [lent.namespace]
    while pending:
        one = pending.pop()
        kind = type(one)
        if kind in _UNCHANGING or id(one) in seen or _is_shared(one, recent):
            continue
        seen.add(id(one))
        base = next(each for each in kind.__mro__ if not _is_written_in_python(each)).__name__
        if base in ("_abc_data", "NoDefaultType"):
            continue
        if base not in _FIXED and base not in _TRANSPARENT:
            return False
        lent.empty.extend(filter(_is_empty, _slots_of(one)))
        if base not in _FIXED or _is_written_in_python(kind):
            lent.holders.append(one)
        if issubclass(kind, _SIZED):
            if kind not in (*_SIZED, defaultdict) or issubclass(kind, OrderedDict):
                return False
            lent.sized.append(one)
            if issubclass(kind, dict):
                lent.dicts.append(one)
                pending.extend(one)
        if issubclass(kind, type):
            lent.classes.append(one)
        elif kind.__dictoffset__ and _is_written_in_python(kind):
            # Until it has a real dict, an instance shows the collector its attributes' values but not their names.
            object.__getattribute__(one, "__dict__")
        pending.extend(gc.get_referents(one))
    return True


def _is_shared(one: object, recent: set[int]) -> bool:
    if gc.is_tracked(one):
        return id(one) not in recent
    return issubclass(type(one), type) or type(one) is object


def _is_written_in_python(kind: type) -> bool:
    """Such a class adds only a dict and slots to its base."""
    return bool(kind.__flags__ & _HEAP_TYPE) and ("__firstlineno__" in vars(kind) or "__slots__" in vars(kind))


def _slots_of(one: object) -> list[Slot]:
    if type(one) is CellType:
        return [(vars(CellType)["cell_contents"], one)]
    members = (member for each in filter(_is_written_in_python, type(one).__mro__) for member in vars(each).values())
    return [(member, one) for member in members if type(member) is MemberDescriptorType]


def _is_empty(slot: Slot) -> bool:
    try:
        slot[0].__get__(slot[1])
    except AttributeError, ValueError:
        return True
    return False
