"""Writes an object's fields for transport/read-fields.ts, without running any of the learner's code.

A value is None, a bool, an int that JavaScript can hold, a text as Python writes it, `(why it is unreadable,)`, or
`(kind, name, keys or None, values, how many more)`.
"""

from enum import Enum
from itertools import islice
from types import FunctionType, MethodType
from typing import Any

from layouts import Layout, known, layout_of, name_of
from wire import Frame

_SAFE = 2**53
_INT_BITS_MAX = 256
_LOOKED_AT_MAX = 1_000
"""Of a set's members, or an object's attributes."""
_LARGE = ("large",)
_PROPERTY = object()


class Writer:
    """The limits are those of contract/judge/field-limits.ts."""

    __slots__ = ("depth_max", "entries_max", "left", "path", "per_field_max", "text_max")

    def __init__(self, depth_max: int, entries_max: int, per_field_max: int, text_max: int) -> None:
        self.depth_max, self.entries_max, self.per_field_max = depth_max, entries_max, per_field_max
        # One more character tells the judge to add an ellipsis.
        self.text_max = text_max + 1
        self.left = 0
        self.path: list[int] = []
        """The ids of the node, and of the collections that are being written."""

    def fields(self, node: object) -> Frame | None:
        layout = layout_of(type(node))
        if layout.unreadable or layout.base is None:
            return None
        self.path = [id(node)]
        names, values = self.members(node, layout)
        written: list[object] = []
        for value in values[: self.entries_max]:
            self.left = self.per_field_max
            written.append(value if type(value) is int and -_SAFE < value < _SAFE else self.value(value))
        return ("done", names[: self.entries_max], written, len(names) > self.entries_max)

    def members(self, holder: object, layout: Layout) -> tuple[list[str], list[object]]:
        """Leaves out the node itself, and all that the judge has handed over."""
        found: dict[str, Any] = {}
        for name, read in layout.slots:
            try:
                found[name] = read(holder)
            except AttributeError:
                continue
        if layout.read_dict:
            for name, value in islice(dict.items(layout.read_dict(holder)), _LOOKED_AT_MAX):
                if type(name) is str:
                    found[name] = value
        for name in layout.properties:
            found.setdefault(name, _PROPERTY)
        names: list[str] = []
        values: list[object] = []
        for name, value in found.items():
            if type(value) is int or type(value) is str or not (id(value) == self.path[0] or _is_handed(value)):
                names.append(name[: self.text_max])
                values.append(value)
        return names, values

    def values(self, given: Any) -> list[object]:
        # Most are small ints, for which a call would cost more than all the rest.
        return [one if type(one) is int and -_SAFE < one < _SAFE else self.value(one) for one in given]

    def value(self, one: Any) -> object:
        cls = type(one)
        if cls is str:
            return repr(one[: self.text_max])
        if one is None or cls is bool:
            return one
        if one is _PROPERTY:
            return ("code",)
        layout = known.get(id(cls)) or layout_of(cls)
        if layout.unreadable:
            return (layout.unreadable,)
        if (text := self.text(one, layout)) is not None:
            return text
        if id(one) in self.path:
            return "..."
        if len(self.path) > self.depth_max:
            return _LARGE
        self.path.append(id(one))
        written = self.collection(one, layout)
        self.path.pop()
        return written

    def text(self, one: Any, layout: Layout) -> object:
        """None for a collection."""
        base: Any = layout.base
        if base is object or base is list or base is dict:
            return None
        if base is None:
            return f"<{layout.name}>"
        if base is int:
            return int.__repr__(one) if int.bit_length(one) <= _INT_BITS_MAX else _LARGE
        if base is float:
            return float.__repr__(one)
        if base is str:
            return repr(str.__getitem__(one, slice(self.text_max)))
        if base is bytes:
            return repr(bytes.__getitem__(one, slice(self.text_max)))
        if base is Enum:
            member = dict(zip(*self.members(one, layout), strict=True)).get("_name_")
            name = layout.name[: self.text_max]
            return f"{name}.{member[: self.text_max]}" if type(member) is str else f"<{name}>"
        if base is type:
            return f"<class {str.__str__(name_of(one))[: self.text_max]}>"
        if base is FunctionType or base is MethodType:
            function = one.__func__ if base is MethodType else one
            name = str.__str__(function.__code__.co_name) if type(function) is FunctionType else "?"
            return f"<function {name[: self.text_max]}>"
        return None

    def collection(self, one: Any, layout: Layout) -> Frame:
        base: Any = layout.base
        name = "" if layout.cls is list or layout.cls is dict or layout.cls is set else layout.name[: self.text_max]
        if base is object:
            names, values = self.members(one, layout)
            count = self.take(len(names))
            return ("object", name, names[:count], self.values(values[:count]), len(names) - count)
        total = base.__len__(one)
        count = self.take(total)
        if base is dict:
            keys, values = islice(dict.keys(one), count), islice(dict.values(one), count)
            return ("map", name, self.values(keys), self.values(values), total - count)
        if base is set or base is frozenset:
            members = [*islice(base.__iter__(one), _LOOKED_AT_MAX)]
            # The judge sorts what it gets. This only lets a large set of numbers keep its least.
            if count < total and all(type(member) is int for member in members):
                members.sort()
            return ("set", name, None, self.values(members[:count]), total - count)
        written = self.values(islice(base.__iter__(one), count))
        names = [field[: self.text_max] for field in layout.fields[:count] if type(field) is str]
        is_named = base is tuple and len(layout.fields) == total > 0 and len(names) == count
        return ("object" if is_named else "list", name, names if is_named else None, written, total - count)

    def take(self, wanted: int) -> int:
        """How many of a collection's entries fit."""
        count = min(wanted, self.entries_max, self.left)
        self.left -= count
        return count


def _is_handed(value: Any) -> bool:
    cls = type(value.__self__) if type(value) is MethodType else type(value)
    return (known.get(id(cls)) or layout_of(cls)).is_handed
