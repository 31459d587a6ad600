"""Implements a contract's `Environment`, and the classes that it leads to, by forwarding each member by name.

A function's stub says how. `async def` awaits the call's outcome. A plain `def` returns nothing, a handle or an answer,
as its annotation says. Keyword-only parameters travel together, as a last argument that holds the options.
"""

import dataclasses
import inspect
from collections.abc import Callable, Iterable
from functools import partial
from types import FunctionType
from typing import Any, get_args, get_origin

import wire
from remote_calls import Callback, Holder, ask, later, tell
from remote_values import Reader, Values


class _Clock:
    """The members that the common frames serve, for an `Environment` that declares them."""

    def now(self) -> float:
        return wire.life.constants["now"] + wire.life.now

    async def sleep(self, milliseconds: float) -> None:
        await wire.life.sleep(milliseconds)

    def set_timer(self, milliseconds: float, callback: Callable[[], object]) -> int:
        return wire.life.set_timer(milliseconds, partial(wire.life.soon, callback) if callable(callback) else callback)

    def clear_timer(self, timer: object) -> None:
        wire.life.clear_timer(timer)


class Proxies:
    """A proxy acts for whichever life is running, so a copy of it gives no power over another."""

    def __init__(self, values: Values, own: Iterable[type]) -> None:
        """Each of `own` has the name of a contract's class, and those of its functions that need code of their own."""
        self.values = values
        self.own = {"Environment": _Clock} | {kind.__name__: kind for kind in own}
        self.coroutines = ["environment.sleep", "env.sleep"]
        """The calls that do nothing without `await`, as unawaited.py names them."""
        self.python_names: dict[str, str] = {}
        """Each forwarded function's name, by the judge's name for it."""
        self.callback_readers: dict[object, list[Reader]] = {}
        """By annotation, so that a watcher is the same callback in every function that takes it."""
        self.environment = self.proxy_of(values.contract.Environment, "environment")

    def is_holder(self, kind: Any) -> bool:
        is_ours = isinstance(kind, type) and kind.__module__ == self.values.contract.__name__
        return is_ours and not dataclasses.is_dataclass(kind) and not issubclass(kind, dict)

    def proxy_of(self, kind: type, variable: str) -> Callable[..., Any]:
        """`variable` is what a learner calls its objects."""

        def __init__(proxy: Any, holder: Holder) -> None:
            proxy._holder = holder

        members: dict[str, object] = {"__init__": __init__, "__slots__": ("_holder",), "__module__": __name__}
        own = vars(self.own.get(kind.__name__, object))
        for name, stub in vars(kind).items():
            if isinstance(stub, property):
                members[name] = property(self.getter_of(kind, name, inspect.signature(stub.fget).return_annotation))  # pyright: ignore[reportArgumentType]
            elif type(stub) is FunctionType and not name.startswith("_"):
                members[name] = own.get(name) or self.forwarder_of(kind, stub)
                self.python_names[self.values.spelt(kind, name)] = name
                if inspect.iscoroutinefunction(stub):
                    self.coroutines.append(f"{variable}.{name}")
        return type(kind.__name__, (kind,), members)

    def getter_of(self, owner: type, name: str, kind: Any) -> Callable[[Any], Any]:
        key, read = self.values.spelt(owner, name), self.values.reader_of(kind)
        if self.is_holder(kind):
            make = self.proxy_of(kind, name)
            return lambda _: make(key)
        if owner is not self.values.contract.Environment:
            return lambda proxy: ask(proxy._holder, key, (), read)
        return lambda _: read(wire.life.constants[key]) if read else wire.life.constants[key]

    def forwarder_of(self, owner: type, stub: FunctionType) -> Callable[..., Any]:
        signature = inspect.signature(stub)
        _, *parameters = signature.parameters.values()
        options = {one.name: self.values.spelt(owner, one.name) for one in parameters if one.kind is one.KEYWORD_ONLY}
        positional = [one for one in parameters if one.name not in options]
        callbacks = [(at, found) for at, one in enumerate(positional) if (found := self.readers_for(one.annotation))]
        required = {one.name for one in parameters if one.name in options and one.default is one.empty}
        count = len(positional)
        is_plain = not options and not callbacks
        name, read = self.values.spelt(owner, stub.__name__), self.values.reader_of(signature.return_annotation)
        send = later if inspect.iscoroutinefunction(stub) else self.sender_of(signature.return_annotation)

        def forward(proxy: Any, /, *given: object, **keywords: object) -> Any:
            if is_plain and len(given) == count and not keywords:
                return send(proxy._holder, name, given, read)
            arguments = [*given]
            if len(given) != count or not required <= keywords.keys() <= options.keys():
                # The stub does nothing, but raises Python's own TypeError if the arguments do not fit.
                stub(proxy, *given, **keywords)
                arguments += [keywords.pop(one.name, one.default) for one in positional[len(given) :]]
            for at, readers in callbacks:
                if callable(function := arguments[at]):
                    arguments[at] = Callback(function, readers)
            if options:
                arguments.append({options[key]: value for key, value in keywords.items() if value is not None})
            return send(proxy._holder, name, arguments, read)

        forward.__name__ = stub.__name__
        forward.__qualname__ = stub.__qualname__
        return forward

    def sender_of(self, result: Any) -> Callable[[Holder, str, Iterable[object], Reader], Any]:
        """For a function that is not awaited."""
        if result is not None and not self.is_holder(result):
            return ask
        make = self.proxy_of(result, "*") if result else lambda _: None
        return lambda holder, name, given, _: make(tell(holder, name, given))

    def readers_for(self, kind: Any) -> list[Reader] | None:
        """For a callback's arguments. None unless the annotation allows a callback."""
        for one in (kind, *get_args(kind)):
            if get_origin(one) is Callable:
                return self.callback_readers.setdefault(one, [*map(self.values.reader_of, get_args(one)[0])] or [None])
        return None
