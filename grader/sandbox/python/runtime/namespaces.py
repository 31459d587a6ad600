"""Gives each life a module instance of its own.

Executing a module with a few dataclasses costs more than all the events of a life, and a verdict has thousands of
lives. So an instance is put back and lent again, but only if everything that it reaches is then exactly as it was after
its execution.
"""

import gc
import marshal
import re
from collections import Counter, defaultdict, deque
from functools import _lru_cache_wrapper
from operator import attrgetter
from types import CellType, CodeType, FunctionType, MemberDescriptorType
from typing import Any

import guard
import missing
import restoring
import wire
from addresses import addresses_in, is_frozen
from clockless_datetime import is_constant
from guard_shared import SHARED, dict_of, mro_of
from restoring import EMPTY, Slot, Undo, value_in

_HEAP_TYPE = 1 << 9
_UNCHANGING = {*map(id, (int, float, complex, str, bytes, bool, range, type(None), type(...), CodeType, re.Pattern))}
"""Classes go by their ids here, because the guard has made their hash a call into Python code."""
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
    *("TypeVar", "Generic", "_lru_cache_wrapper"),
}
"""Built-in kinds whose whole state the collector sees. An iterator or a bytearray, say, has more."""
_MISSES_MAX = 20

_name_of = attrgetter("__name__", "__qualname__")
_code = b""
_idle: list[Lent] = []
_hits = _misses = 0


class Lent:
    __slots__ = ("classes", "dicts", "empty", "holders", "namespace", "needed", "sized", "state", "undos")

    def __init__(self, namespace: dict[str, Any]) -> None:
        self.namespace = namespace
        self.holders: list[Any] = []
        self.dicts: list[Any] = []
        self.sized: list[Any] = []
        self.classes: list[type] = []
        self.empty: list[Slot] = []
        """The collector skips these, so it would not show a value that has moved into one."""
        self.undos: list[Undo] = []
        self.needed: list[Undo] = []
        """The few undos that an earlier life has made necessary."""
        self.state: tuple[list[object], bytes, list[object]] | None = None
        """What it held, at which addresses and in which shape. None if it cannot be lent again."""

    def read(self) -> tuple[list[object], list[object]]:
        """The objects that it holds, how they are divided among lists and slots, and its classes' names."""
        held = gc.get_referents(*self.holders)
        for keys in self.dicts:
            held.extend(keys)
        shape: list[object] = [len(one) for one in self.sized]
        shape += map(_name_of, self.classes)
        if self.empty:
            shape += map(_is_empty, self.empty)
        return held, shape

    def is_unchanged(self) -> bool:
        if self.state is None:
            return False
        held, shape = self.read()
        # The state keeps its objects alive, so an equal address means the same object.
        held_before, addresses, shape_before = self.state
        return len(held) == len(held_before) and shape == shape_before and addresses.startswith(addresses_in(held))


def prepare(code: CodeType) -> None:
    global _code
    _code = marshal.dumps(code)


def borrow(watched: bool) -> Lent:
    """For the running life. A watched one executes the module, so that its output shows, and keeps it to itself."""
    global _hits, _misses
    if _idle and not watched:
        _hits += 1
        return _idle.pop()
    life = wire.life
    lent = Lent(guard.new_namespace())
    # `logging` keeps its variables there, and the module may use it at once.
    life.namespace = lent.namespace
    noted = missing.count()
    # Each instance gets its own code, because the interpreter specialises code for the classes that it meets.
    exec(marshal.loads(_code), lent.namespace)
    # A module that has loaded can do without what it found missing.
    missing.excuse_since(noted)
    # If the module has used the life's seed, each life must do that for itself.
    if watched or life.had_effects or life.generator is not None:
        return lent
    _misses += 1
    if _misses <= _MISSES_MAX + _hits and _find_holders(lent):
        held, shape = lent.read()
        lent.state = (held, bytes(addresses_in(held)), shape)
        _prepare_undos(lent)
    return lent


def give_back(lent: Lent) -> None:
    if lent.state is None or not _put_back(lent):
        return
    for each in lent.sized:
        # An emptied set remembers its past, which would show in the order of its next members.
        if not each:
            each.clear()
    _idle.append(lent)


def _put_back(lent: Lent) -> bool:
    try:
        for undo in lent.needed:
            undo()
        if lent.is_unchanged():
            return True
        lent.needed += [undo for undo in lent.undos if undo()]
    except AttributeError, TypeError:
        # CPython lets a class gain some special attributes, but not lose them.
        return False
    return lent.is_unchanged()


def _prepare_undos(lent: Lent) -> None:
    # A cache counts its hits where the collector cannot see them, so it is cleared every time.
    lent.needed += [restoring.of_cache(one) for one in lent.holders if issubclass(type(one), _lru_cache_wrapper)]
    attributes = {id(cls): gc.get_referents(dict_of(cls))[0] for cls in lent.classes}
    # A learner's metaclass could run code of its own when an attribute is set.
    lent.undos += [restoring.of_class(cls, attributes[id(cls)]) for cls in lent.classes if id(type(cls)) in SHARED]
    of_classes = set(map(id, attributes.values()))
    lent.undos += [restoring.of_collection(one) for one in lent.sized if id(one) not in of_classes]
    lent.undos += [
        restoring.of_slot(slot) for one in lent.holders if type(one) is not FunctionType for slot in _slots_of(one)
    ]


def _find_holders(lent: Lent) -> bool:
    """Lists everything that could change. False if some of it cannot be watched."""
    seen: set[int] = set()
    pending: list[Any] = [lent.namespace]
    while pending:
        one = pending.pop()
        kind = type(one)
        if id(kind) in _UNCHANGING or (address := id(one)) in seen:
            continue
        seen.add(address)
        if _is_shared(one):
            continue
        if kind is FunctionType:
            # Most holders are functions, which need none of the questions below.
            lent.holders.append(one)
            pending += gc.get_referents(one)
            continue
        if is_constant(one):
            continue
        built_in = next(each for each in mro_of(kind) if not _is_written_in_python(each))
        # A learner's class can take any name, so only a shared one's counts.
        base = built_in.__name__ if id(built_in) in SHARED else None
        if base in ("_abc_data", "NoDefaultType"):
            continue
        if base not in _FIXED and base not in _TRANSPARENT:
            return False
        lent.empty.extend(filter(_is_empty, _slots_of(one)))
        if base not in _FIXED or _is_written_in_python(kind):
            lent.holders.append(one)
        if issubclass(kind, _SIZED):
            if kind not in (*_SIZED, defaultdict, Counter):
                return False
            lent.sized.append(one)
            if issubclass(kind, dict):
                lent.dicts.append(one)
                pending.extend(one)
        if issubclass(kind, type):
            lent.classes.append(one)
        elif kind.__dictoffset__ and _is_written_in_python(kind):
            # An instance shows the collector its attributes' values, but neither their names nor its dict.
            pending.append(object.__getattribute__(one, "__dict__"))
        pending.extend(gc.get_referents(one))
    return True


def _is_shared(one: object) -> bool:
    if gc.is_tracked(one):
        return is_frozen(id(one))
    return issubclass(type(one), type) or type(one) is object


def _is_written_in_python(kind: type) -> bool:
    """Such a class adds only a dict and slots to its base."""
    return bool(kind.__flags__ & _HEAP_TYPE) and ("__firstlineno__" in vars(kind) or "__slots__" in vars(kind))


def _slots_of(one: object) -> list[Slot]:
    if type(one) is CellType:
        return [(vars(CellType)["cell_contents"], one)]
    return [
        (member, one)
        for kind in filter(_is_written_in_python, type(one).__mro__)
        for member in vars(kind).values()
        if type(member) is MemberDescriptorType and member.__objclass__ is kind
    ]


def _is_empty(slot: Slot) -> bool:
    return value_in(slot) is EMPTY
