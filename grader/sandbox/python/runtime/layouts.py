"""Works out how to read a class's objects without running any of the learner's code.

Classes go by their ids, because a metaclass can define `==` and `hash`. Attributes come from CPython's own descriptors.
"""

from collections import deque
from collections.abc import Callable
from enum import Enum
from functools import cached_property
from types import FunctionType, GetSetDescriptorType, MemberDescriptorType, MethodType, SimpleNamespace
from typing import Any

from guard_shared import SHARED, dict_of, mro_of

_BASES = (Enum, int, float, str, bytes, dict, list, tuple, set, frozenset, deque, type, FunctionType, MethodType)
"""An IntEnum is an int too, so the order counts."""
_HANDED_BY = ("driver", "remote_proxies")
"""The modules whose classes implement an environment and its parts."""
_CLASSES_MAX = 20
_MEMBERS_MAX = 500

name_of: Callable[[type], str] = type.__dict__["__name__"].__get__

known: dict[int, Layout] = {}
"""By the class's id, for one execution."""


class Layout:
    __slots__ = ("base", "cls", "fields", "is_handed", "name", "properties", "read_dict", "slots", "unreadable")

    def __init__(self, cls: type) -> None:
        self.cls = cls
        """Keeps its id from being used again."""
        self.name = str.__str__(name_of(cls))
        self.slots: list[tuple[str, Callable[[Any], object]]] = []
        self.read_dict: Callable[[Any], Any] | None = None
        self.properties: list[str] = []
        self.fields: tuple[object, ...] = ()
        """A named tuple's."""
        classes = mro_of(cls)
        ids = {*map(id, classes)}
        self.base: Any = next((base for base in _BASES if id(base) in ids), object)
        """None for a library's object, whose attributes would mean nothing to a learner."""
        self.is_handed = id(cls) in SHARED and dict_of(cls).get("__module__") in _HANDED_BY
        self.unreadable = _obstacle_in(classes)
        if self.base is object and not _is_open(cls) and cls is not SimpleNamespace:
            self.base = None
        elif not self.unreadable:
            for each in reversed(classes[:-1]):
                self.add(each)

    def add(self, cls: type) -> None:
        """A subclass comes after its bases."""
        members = dict_of(cls)
        if _is_descriptor(reader := members.get("__dict__"), cls):
            self.read_dict = reader.__get__
        if not _is_open(cls):
            return
        if type(fields := members.get("_fields")) is tuple:
            self.fields = fields
        # The class's dict has its slots in alphabetical order.
        declared = members.get("__slots__")
        listed = declared[:_MEMBERS_MAX] if type(declared) is tuple or type(declared) is list else ()
        self.properties = [name for name in self.properties if name not in members]
        for name in dict.fromkeys([*(name for name in listed if type(name) is str), *members]):
            member = members.get(name)
            if type(member) is MemberDescriptorType and member.__objclass__ is cls:
                self.slots.append((name, member.__get__))
            elif issubclass(type(member), (property, cached_property)):
                self.properties.append(name)


def layout_of(cls: type) -> Layout:
    if (layout := known.get(id(cls))) is None:
        layout = known[id(cls)] = Layout(cls)
    return layout


def _is_open(cls: type) -> bool:
    """Whether it is the learner's, or a record of the contract's."""
    return id(cls) not in SHARED or "__dataclass_fields__" in dict_of(cls)


def _is_descriptor(member: Any, cls: type) -> bool:
    return (type(member) is GetSetDescriptorType or type(member) is MemberDescriptorType) and member.__objclass__ is cls


def _obstacle_in(classes: tuple[type, ...]) -> str | None:
    own = [dict_of(cls) for cls in classes[:_CLASSES_MAX] if id(cls) not in SHARED]
    if len(classes) > _CLASSES_MAX or any(len(members) > _MEMBERS_MAX for members in own):
        return "large"
    # `type()` accepts any key, and a lookup would then call its `__eq__`.
    return "code" if any(type(name) is not str for members in own for name in members) else None
