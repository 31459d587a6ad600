"""The built-in `hash` as real servers have it: each process salts it differently, so it is no fingerprint."""

import builtins
import sys

import wire

_UNSALTED = (int, float, bool, type(None))


def hash(value: object, /) -> int:
    unsalted = builtins.hash(value)
    # A `__hash__` method must agree with the dicts and sets, which all lives hash alike.
    if type(value) in _UNSALTED or sys._getframe(1).f_code.co_name == "__hash__":
        return unsalted
    wire.life.had_effects = True
    return builtins.hash((unsalted, wire.life.seed))
