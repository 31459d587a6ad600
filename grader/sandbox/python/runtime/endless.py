"""Finds the function that never returns. Only a job that is played again after a timeout calls it."""

import sys
from json import dumps
from types import FrameType

from wire import SOLUTION

_ages: dict[FrameType, int] = {}
"""For each of the learner's frames, innermost first: in how many samples in a row it was on the stack."""


def sample() -> str:
    """The innermost function that has stayed on the stack, as JSON for transport/sampler.ts."""
    global _ages
    ages: dict[FrameType, int] = {}
    frame = sys._getframe()
    while frame:
        if frame.f_code.co_filename == SOLUTION and frame.f_code.co_name != "<genexpr>":
            ages[frame] = _ages.get(frame, 0) + 1
        frame = frame.f_back
    # Between a coroutine's steps, only the scheduler is on the stack.
    _ages = ages or _ages
    oldest = max(_ages.values(), default=0)
    for frame, age in _ages.items():
        if 2 * age >= oldest:
            name = frame.f_code.co_name
            line = frame.f_lineno if name == "<module>" else frame.f_code.co_firstlineno
            return dumps({"name": "" if name.startswith("<") else name[:60], "line": line})
    return "null"
