"""Keeps the heap's history from showing in a program.

The judge replays each node alone, where its objects lie at other addresses and are collected at other moments. A right
program must behave the same there.
"""

import hashlib
import re
from collections.abc import Callable
from types import AsyncGeneratorType, BuiltinFunctionType, CoroutineType, FunctionType, GeneratorType, MethodType
from types import MethodWrapperType as MethodWrapper

from guard_shared import SHARED, disable_slot, patch

_ADDRESS = re.compile(r" (?:at|@) 0x[0-9a-f]+")
_SUSPENDED = (GeneratorType, CoroutineType, AsyncGeneratorType)


def hide() -> None:
    by_address = object.__hash__

    def default_hash(self: object) -> int:
        # Shared objects never move, and are keys of existing dicts. With one hash for all others, a set's order
        # depends only on what was added and removed.
        return by_address(self) if id(self) in SHARED or not SHARED else 1

    patch(object, "__hash__", default_hash)
    for kind in (MethodType, BuiltinFunctionType, MethodWrapper):
        patch(kind, "__hash__", _method_hash(kind.__hash__))

    digests = {type(hashlib.new(name)) for name in hashlib.algorithms_guaranteed}
    for kind in (object, FunctionType, BuiltinFunctionType, MethodWrapper, *_SUSPENDED, *digests):
        if "__repr__" in vars(kind):
            patch(kind, "__repr__", _without_address(kind.__repr__))

    # The collector would run a dropped generator's `finally` block during some other node's event. The same goes for a
    # `__del__` that was given to `type()`, where admission cannot see it.
    disable_slot(vars(GeneratorType)["__del__"])
    for kind in _SUSPENDED:
        patch(kind, "__del__", None)


def _method_hash(original: Callable[..., int]) -> Callable[..., int]:
    return lambda self: original(self) if id(self.__self__) in SHARED or not SHARED else 1


def _without_address(original: Callable[..., str]) -> Callable[..., str]:
    return lambda self: _ADDRESS.sub("", original(self))
