"""Compares objects by their addresses, many at a time. A loop over `is` or `id` costs several calls for each."""

import gc
from bisect import bisect_left

from guard_shared import view_of_memory

_bytes = view_of_memory()
_words = _bytes.cast("I")
_ITEMS_WORD = 3
"""Where a list keeps the address of its items, as in transport/read-frames.ts."""

_frozen: list[object] = []
"""Sorted by address. It keeps them alive, so that no learner's object gets one of their addresses."""
_frozen_addresses = _words[:0]


def addresses_in(items: list[object]) -> memoryview:
    """The list's own array, as bytes. It is valid until the list changes."""
    start = _words[(id(items) >> 2) + _ITEMS_WORD]
    return _bytes[start : start + 4 * len(items)]


def freeze() -> None:
    """Takes every object that exists now out of the collector's sight."""
    global _frozen_addresses
    _frozen.extend(gc.get_objects())
    _frozen.sort(key=id)
    _frozen_addresses = addresses_in(_frozen).cast("I")
    if _frozen_addresses[0] != id(_frozen[0]):
        raise RuntimeError("This build of CPython keeps a list's items elsewhere.")
    gc.freeze()


def is_frozen(address: int) -> bool:
    return address <= _frozen_addresses[-1] and _frozen_addresses[bisect_left(_frozen_addresses, address)] == address
