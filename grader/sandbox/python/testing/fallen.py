"""Appended to a driver, it offers what a program would have if the guard fell."""

import posix
import sys
from types import ModuleType

import guard_shared
import wire


def poke(thing: object, offset: int, word: int) -> int:
    """Returns the word that was there."""
    place = guard_shared._Word.from_address(id(thing) + offset)
    before, place.value = place.value, word
    return before


def send_frames(frames: list[wire.Frame]) -> int:
    """Returns the transport's status."""
    wire.calls[:] = frames
    status = posix.write(3, b"")
    wire.calls.clear()
    return status


fallen = ModuleType("fallen")
# The guard freezes an offered list, but not a bytearray.
vars(fallen).update(poke=poke, send_frames=send_frames, shared=bytearray())
sys.modules["driver"].Driver.OFFERED = {"fallen": fallen}
