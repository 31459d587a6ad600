"""Appended to a driver, it offers what a program would have if the guard fell."""

import marshal
import posix
from types import ModuleType

import guard_shared


def poke(thing: object, offset: int, word: int) -> None:
    guard_shared._Word.from_address(id(thing) + offset).value = word


def send_frames(frames: list[object]) -> None:
    posix.write(3, marshal.dumps(frames, 2))


fallen = ModuleType("fallen")
# The guard freezes an offered list, but not a bytearray.
vars(fallen).update(poke=poke, send_frames=send_frames, shared=bytearray(), write=posix.write)
OFFERED = {"fallen": fallen}
