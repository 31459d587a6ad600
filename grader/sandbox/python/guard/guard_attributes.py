"""Decides which attributes a learner may use.

Most names are free, and cost nothing. A few are refused on every object. The rest depend on the object, so
guard_source compiles them into calls of this module, and `getattr` and its like follow the same rules.
"""

import typing
from collections.abc import Callable, Mapping
from functools import _lru_cache_wrapper, partial
from types import FunctionType, GenericAlias, MappingProxyType, MethodType, MethodWrapperType, SimpleNamespace
from typing import Any

from guard_shared import LIBRARY, SHARED, all_classes, dict_of, is_ours, mro_of, package_of, unchangeable
from missing import excuse


def _dunders(names: str) -> frozenset[str]:
    return frozenset(f"__{name}__" for name in names.split())


_OPERATORS = "add sub mul matmul truediv floordiv mod divmod pow lshift rshift and xor or"
_FREE = _dunders(
    " ".join(side + operator for operator in _OPERATORS.split() for side in ("", "r", "i"))
    + " eq ne lt le gt ge hash bool repr str bytes format int float complex index neg pos abs invert round trunc floor"
    " ceil len length_hint iter next reversed contains getitem setitem delitem missing call enter exit await aiter"
    " anext aenter aexit new post_init init_subclass class_getitem prepare instancecheck subclasscheck subclasshook"
    " get copy deepcopy replace name qualname module doc class mro bases base members match_args cause context"
    " suppress_context traceback notes args origin value metadata supertype type_params annotate total required_keys"
    " optional_keys isabstractmethod abstractmethods dataclass_params weakrefoffset dictoffset"
)
_WRITERS = _dunders("init setattr delattr set delete set_name setstate")
_READERS = _dunders("getattribute getattr")
_COPIED = _dunders("annotations dataclass_fields slots")
MEDIATED = _WRITERS | _READERS | _COPIED | _dunders("dict subclasses wrapped")
"""Special names that `read` serves with a copy, a wrapper or a refusal."""
_READ_ONLY = _dunders("class bases dict")
_FRAMES = frozenset(
    {"tb_frame", "gi_frame", "gi_code", "gi_yieldfrom", "cr_frame", "cr_code", "cr_await"}
    | {"ag_frame", "ag_code", "ag_await"}
)
_DOCUMENTED = frozenset(
    {"_name_", "_value_", "_missing_", "_generate_next_value_", "_asdict", "_field_defaults", "_fields", "_make"}
    | {"_replace"}
)
"""Public, in spite of their underscores."""
_FORWARDING = (GenericAlias, MethodType, super, vars(typing)["_BaseGenericAlias"])
"""These pass an attribute on to any object that they were given."""

PRIVATE: dict[str, set[int]] = {"obj": {id(AttributeError)}}
"""Each private name, with the shared classes that have it. `AttributeError.obj` is what a library was reading."""
OPEN: set[int] = set(map(id, (FunctionType, SimpleNamespace, _lru_cache_wrapper, partial)))
"""The shared classes whose instances may show a learner their `__dict__`."""
_opaque: set[int] = set()
_receiver_of = super.__dict__["__self__"].__get__


def find_private_names() -> None:
    for cls in all_classes():
        if is_ours(cls) or package_of(cls) in LIBRARY:
            names = {*dict_of(cls), *dict_of(cls).get("__static_attributes__", ())} - _DOCUMENTED
            private = {name for name in names if name.startswith("_") and not _is_special(name)}
            # `__x` in a learner's class of the same name compiles to the same attribute.
            private |= {name[name.index("__") :] for name in private if "__" in name}
            for name in private:
                PRIVATE.setdefault(name, set()).add(id(cls))
            if private - {"_abc_impl", "_is_protocol"} and is_ours(cls):
                _opaque.add(id(cls))


def _is_special(name: str) -> bool:
    return len(name) > 4 and name.startswith("__") and name.endswith("__")


def is_refused(name: str, *, writing: bool = False) -> bool:
    if _is_special(name):
        return (name not in _FREE and name not in MEDIATED) or (writing and name in _READ_ONLY)
    return name in _FRAMES


def is_free(name: str) -> bool:
    return not (name in PRIVATE or name in MEDIATED or is_refused(name))


def refusal(name: str) -> str:
    advice = {
        "__class__": "Make a new object instead of changing this one's class.",
        "__dict__": "Use dataclasses.asdict(x), or name the attributes.",
    }
    return f"The attribute {name} is not available here. {advice.get(name, 'It exposes the interpreter or the judge.')}"


def is_opaque(thing: object) -> bool:
    """Whether it is an object of the driver's with private state, such as an environment."""
    return id(type(thing)) in _opaque


def is_foreign(thing: object) -> bool:
    return id(thing) in SHARED or id(type(thing)) in _opaque or issubclass(type(thing), _FORWARDING)


def own(thing: Any, name: str) -> Any:
    """Returns `thing`, unless `name` is one of its attributes that a shared class keeps private."""
    kind = type(thing)
    if type(kind) is type and kind.__base__ is object and id(kind) not in SHARED:
        return thing
    holder = _receiver_of(thing) if issubclass(kind, super) else thing
    classes = mro_of(type(holder))
    if is_foreign(holder):
        raise AttributeError(refusal(name))
    if issubclass(type(holder), type):
        if holder is thing and name in dict_of(holder):
            return thing
        classes += mro_of(holder)
    if not PRIVATE[name].isdisjoint(map(id, classes)):
        raise AttributeError(refusal(name))
    return thing


def own_dict(thing: object) -> dict[str, Any]:
    kind = type(thing)
    plain = id(kind) not in SHARED or id(kind) in OPEN
    if not plain or is_foreign(thing) or issubclass(kind, type):
        raise AttributeError(refusal("__dict__"))
    return thing.__dict__


def own_vars(thing: Any) -> Mapping[str, Any]:
    """For a learner's class it is a read-only copy, without the names that need a check."""
    if not issubclass(type(thing), type) or is_foreign(thing):
        return own_dict(thing)
    named = ((name, value) for name, value in dict_of(thing).items() if type(name) is str)
    return MappingProxyType({name: value for name, value in named if name not in MEDIATED and not is_refused(name)})


def read(thing: object, name: str) -> Any:
    """Reads one of the `MEDIATED` names."""
    if name == "__dict__":
        return own_vars(thing)
    if name == "__wrapped__" and is_foreign(thing):
        raise AttributeError(refusal(name))
    if name == "__subclasses__":
        if not issubclass(type(thing), type) or id(thing) in SHARED:
            raise AttributeError(refusal(name))
        return lambda: type.__subclasses__(thing)
    value = getattr(thing, name)
    if name in _COPIED:
        return value.copy() if type(value) is dict or type(value) is list else value
    if value is _object_setattr:
        return _checked_object_setattr
    return value if name == "__wrapped__" else _checked_method(value, name)


def _checked_method(method: Any, name: str) -> Callable[..., Any]:
    """Wraps a special method that reads or writes any attribute of any object."""
    bound = (method.__self__,) if type(method) is MethodType or type(method) is MethodWrapperType else ()

    def checked(*arguments: Any, **keywords: Any) -> Any:
        given: tuple[Any, ...] = (*bound, *arguments)
        receiver, *rest = given
        if name in ("__set__", "__delete__"):
            receiver = rest[0]
        if name in _WRITERS and is_foreign(receiver):
            raise unchangeable()
        if name in _READERS or name in ("__setattr__", "__delattr__"):
            attribute = _allowed(receiver, rest[0], writing=name in _WRITERS)
            if name in _READERS and attribute in MEDIATED:
                return read(receiver, attribute)
        return method(*arguments, **keywords)

    return checked


_object_setattr = object.__setattr__


def _checked_object_setattr(thing: object, name: str, value: object) -> None:
    """The short way for frozen dataclasses, which call this for every field."""
    if id(type(thing)) in SHARED and is_foreign(thing):
        raise unchangeable()
    _object_setattr(thing, _allowed(thing, name, writing=True), value)


def _allowed(thing: object, name: str, *, writing: bool = False) -> str:
    if type(name) is not str:
        # A subclass could show one name to us and another to CPython.
        raise TypeError(f"attribute name must be a plain string, not {type(name).__name__!r}")
    if is_refused(name, writing=writing):
        raise AttributeError(refusal(name))
    if name in PRIVATE:
        own(thing, name)
    return name


def plain_text(name: Any) -> Any:
    """The text of a `StrEnum` member or another subclass of `str`. Anything else stays as it is."""
    return str.__str__(name) if issubclass(type(name), str) else name


def checked_getattr(thing: object, name: str, /, *default: object) -> Any:
    try:
        name = _allowed(thing, plain_text(name))
        return read(thing, name) if name in MEDIATED else getattr(thing, name)
    except AttributeError as error:
        if default:
            excuse(error)
            return default[0]
        raise


def checked_hasattr(thing: object, name: str, /) -> bool:
    absent = object()
    return checked_getattr(thing, name, absent) is not absent


def checked_setattr(thing: object, name: str, value: object, /) -> None:
    setattr(thing, _allowed(thing, plain_text(name), writing=True), value)


def checked_delattr(thing: object, name: str, /) -> None:
    delattr(thing, _allowed(thing, plain_text(name), writing=True))
