"""Mends the library functions that would read, write, evaluate or remember something on a learner's behalf."""

# The stubs leave out the private parts that this module replaces.
# pyright: reportAttributeAccessIssue=false, reportIndexIssue=false, reportMissingImports=false

import _string
import abc
import annotationlib
import collections
import copy
import dataclasses
import enum
import functools
import inspect
import re
import string
import sys
import types
import typing
from collections.abc import Callable
from types import CodeType, FunctionType, MappingProxyType, SimpleNamespace
from typing import Any, NoReturn

from guard_attributes import (
    checked_getattr,
    checked_setattr,
    is_foreign,
    is_free,
    is_opaque,
    own_dict,
    plain_text,
    refusal,
)
from guard_modules import BUILTINS
from guard_shared import SHARED, all_classes, change_class, mro_of, patch, unchangeable
from guard_source import FILE, HELPERS, compile_checked


def mend() -> None:
    _mend_formatting()
    _mend_dataclasses()
    _mend_annotations()
    _mend_functools()
    _mend_copying()
    _mend_abstract_classes()
    _mend_caches()
    _mend_descriptors()


def _calling_namespace() -> dict[str, Any]:
    """The globals of the node that called the library. They stand in for sys.modules["solution"]."""
    frame: Any = sys._getframe()
    while frame and frame.f_globals.get("__builtins__") is not BUILTINS:
        frame = frame.f_back
    return frame.f_globals if frame else {"__builtins__": BUILTINS}


@functools.lru_cache(maxsize=256)
def _compiled(text: str, mode: str) -> CodeType:
    """Every node defines the same dataclasses, so this also saves compiling their methods again."""
    return compile_checked(text, "<string>", mode)


def _mend_formatting() -> None:
    def check(template: str) -> None:
        for _, field, specification, _ in _string.formatter_parser(template):
            for is_attribute, name in _string.formatter_field_name_split(field or "")[1]:
                if is_attribute and not is_free(name):
                    raise AttributeError(f"{refusal(name)} Use an f-string.")
            if specification and "{" in specification:
                check(specification)

    def checked(original: Callable[..., str]) -> Callable[..., str]:
        def format(self: str, /, *arguments: object, **keywords: object) -> str:
            if str.__contains__(self, "."):
                check(self)
            return original(self, *arguments, **keywords)

        return format

    patch(str, "format", checked(str.format))
    patch(str, "format_map", checked(str.format_map))
    vars(string)["getattr"] = checked_getattr
    string.Template("").is_valid()  # Its first use writes to the class.


def _mend_dataclasses() -> None:
    def run_generated(text: str, _globals: object, names: dict[str, object]) -> None:
        # Field names go into this text unchecked.
        exec(_compiled(plain_text(text), "exec"), {"__name__": "solution", "__builtins__": BUILTINS}, names)

    def is_type(annotation: str, _cls: type, module: object, _type: object, predicate: Callable[..., bool]) -> bool:
        match = dataclasses._MODULE_IDENTIFIER_RE.match(annotation)
        if not match:
            return False
        prefix, name = match.groups()
        value = _calling_namespace().get(prefix or name)
        return predicate(checked_getattr(value, name, None) if prefix else value, module)

    def no_signature(*_: object, **__: object) -> NoReturn:
        # It only makes a docstring, and evaluates a class's `__text_signature__` to do so.
        raise ValueError

    vars(dataclasses).update(
        exec=run_generated,
        getattr=checked_getattr,
        _is_type=is_type,
        inspect=SimpleNamespace(signature=no_signature, unwrap=inspect.unwrap),
    )
    # A mapping proxy shows its mapping to the other operand of `==`, so that mapping must be immutable too.
    shared_metadata, dataclasses._EMPTY_METADATA = dataclasses._EMPTY_METADATA, MappingProxyType(_NoMetadata())
    for cls in all_classes():
        for field in vars(cls).get("__dataclass_fields__", {}).values():
            if field.metadata is shared_metadata:
                field.metadata = dataclasses._EMPTY_METADATA


class _NoMetadata(collections.abc.Mapping):
    __slots__ = ()

    def __getitem__(self, key: object) -> NoReturn:
        raise KeyError(key)

    def __iter__(self) -> Any:
        return iter(())

    def __len__(self) -> int:
        return 0


def _mend_annotations() -> None:
    def evaluate(reference: Any, *, format: object = None, **_: object) -> object:
        text = plain_text(reference.__forward_arg__)
        if format == annotationlib.Format.STRING:
            return text
        try:
            return eval(_compiled(text, "eval"), _calling_namespace())
        except Exception:
            if format == annotationlib.Format.FORWARDREF:
                return reference
            raise

    def with_other_globals(code: CodeType, names: dict[str, object], **rest: Any) -> FunctionType:
        if code.co_filename != FILE and code.co_name != "__annotate__":
            raise TypeError("Only your own function can be an __annotate__ function.")
        # Without these, the function would get the real built-ins.
        names.update(HELPERS, __builtins__=BUILTINS)
        return FunctionType(code, names, **rest)

    def write(self: object, name: str, value: object) -> None:
        # annotationlib turns its stand-ins for undefined names into forward references.
        if name == "__class__" and value is annotationlib.ForwardRef and type(self) is annotationlib._Stringifier:
            change_class(self, value)
        else:
            object.__setattr__(self, name, value)

    patch(annotationlib._Stringifier, "__setattr__", write)
    patch(annotationlib.ForwardRef, "evaluate", evaluate)
    vars(typing)["evaluate_forward_ref"] = evaluate
    vars(annotationlib)["types"] = SimpleNamespace(vars(types), FunctionType=_Maker(with_other_globals))


class _Maker:
    """Stands for `FunctionType`, which annotationlib both calls and passes to `isinstance`."""

    def __init__(self, make: Callable[..., FunctionType]) -> None:
        self.make = make

    def __call__(self, *arguments: Any, **keywords: Any) -> FunctionType:
        return self.make(*arguments, **keywords)

    def __instancecheck__(self, thing: object) -> bool:
        return isinstance(thing, FunctionType)


def _mend_functools() -> None:
    cached = functools.cached_property.__get__

    def get_cached(self: Any, instance: object, owner: type | None = None) -> object:
        if instance is not None:
            own_dict(instance)
        return cached(self, instance, owner)

    patch(functools.cached_property, "__get__", get_cached)
    vars(functools).update(getattr=checked_getattr, setattr=checked_setattr)
    for derived in functools._convert.values():
        for name, function in derived:
            function.__name__ = name


def _mend_copying() -> None:
    reconstruct = copy._reconstruct

    def checked_reconstruct(original: object, memo: Any, make: Any, arguments: Any, *rest: Any) -> object:
        if is_opaque(original) or id(original) in SHARED:
            return original

        def make_own(*arguments: Any) -> object:
            # A bound method copies itself by name, and a learner chooses the name.
            made = (checked_getattr if make is getattr else make)(*arguments)
            if rest and rest[0] is not None and is_foreign(made):
                raise unchangeable()
            return made

        return reconstruct(original, memo, make_own, arguments, *rest)

    def keep_alive(original: object, memo: dict[object, object]) -> None:
        # A learner can read the memo, and `original` may be some object's real `__dict__`.
        memo[id(original), "kept"] = _Kept(original)

    def copy_wrapper(self: Any) -> object:
        twin = self.__new__(type(self))
        if is_foreign(self) or is_foreign(twin):
            raise unchangeable()
        vars(twin).update(vars(self), data=self.data.copy())
        return twin

    # An alias copies itself by looking its name up in typing's globals, and a learner can choose that name too.
    forms = {name: one for name, one in vars(typing).items() if isinstance(one, typing._NotIterable)}
    vars(typing)["globals"] = forms.copy
    vars(copy).update(_reconstruct=checked_reconstruct, _keep_alive=keep_alive)
    patch(collections.UserDict, "__copy__", copy_wrapper)
    patch(collections.UserList, "__copy__", copy_wrapper)


class _Kept:
    __slots__ = ("_kept_alive",)

    def __init__(self, thing: object) -> None:
        self._kept_alive = thing


def _mend_abstract_classes() -> None:
    """A shared ABC would show one node's classes to another's hooks, through its subclasses, cache and registry."""
    subclasses, check, register = type.__subclasses__, abc.ABCMeta.__subclasscheck__, abc.ABCMeta.register

    def own_subclasses(cls: type) -> list[type]:
        return [each for each in subclasses(cls) if id(each) in SHARED or id(cls) not in SHARED]

    def uncached_check(cls: Any, subclass: type) -> bool:
        if id(subclass) in SHARED or id(cls._abc_impl) not in SHARED or not issubclass(type(subclass), type):
            return check(cls, subclass)
        answer = cls.__subclasshook__(subclass)
        if answer is not NotImplemented:
            return answer
        # The last base is `object`, which is hashable even if the subclass is not.
        return any(base is cls or (id(base) in SHARED and check(cls, base)) for base in mro_of(subclass)[:-1])

    def own_register(cls: Any, subclass: type) -> type:
        if id(cls._abc_impl) in SHARED:
            raise TypeError(f"You can't register a class with {cls.__name__}: all nodes share it. Inherit from it.")
        return register(cls, subclass)

    patch(type, "__subclasses__", own_subclasses)
    patch(abc.ABCMeta, "__subclasscheck__", uncached_check)
    vars(typing)["_abc_subclasscheck"] = uncached_check
    patch(abc.ABCMeta, "register", own_register)


def _mend_caches() -> None:
    """A cache hands one node's key to another node's `__eq__`. So keys are plain values, or there is no cache."""
    typing._caches.update({function: function for function in typing._caches})
    inspect._shadowed_dict_from_weakref_mro_tuple = inspect._shadowed_dict_from_weakref_mro_tuple.__wrapped__

    def plain(text: Any) -> Any:
        if issubclass(type(text), (str, re.Pattern)):
            return plain_text(text)
        if issubclass(type(text), (bytes, bytearray)):
            return bytes(memoryview(text))
        raise TypeError("first argument must be string or compiled pattern")

    compile_pattern, compile_template = re._compile, re._compile_template
    re._compile = lambda pattern, flags: compile_pattern(plain(pattern), int.__index__(flags) & ~re.DEBUG.value)
    re._compile_template = lambda pattern, template: compile_template(pattern, plain(template))


def _mend_descriptors() -> None:
    groups, set_name = re.Pattern.groupindex, property.__set_name__
    patch(re.Pattern, "groupindex", property(lambda self: MappingProxyType(dict(groups.__get__(self)))))
    patch(enum.EnumType, "__members__", property(lambda cls: MappingProxyType(dict(cls._member_map_))))
    patch(property, "__set_name__", lambda self, *rest: None if id(self) in SHARED else set_name(self, *rest))
    get = enum.property.__get__
    checked_globals = vars(enum) | {"getattr": checked_getattr}
    patch(enum.property, "__get__", FunctionType(get.__code__, checked_globals, argdefs=get.__defaults__))
