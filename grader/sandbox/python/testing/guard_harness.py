"""Seals a plain interpreter around a small kata, and runs programs in it for the tests beside this folder."""

import sys
from dataclasses import dataclass, field
from types import FunctionType, ModuleType
from typing import Any, TypedDict

import addresses
import guard
import guard_attributes
import guard_modules
import guard_shared
import namespaces
import own_logging
import small_asyncio
import small_sys
import wire


@dataclass(slots=True)
class Ping:
    term: int
    entries: list[int] = field(default_factory=list)


class Body(TypedDict):
    amount: int


class Environment:
    __slots__ = ("_id", "_world")

    def __init__(self, world: list[str]) -> None:
        self._id = 7
        self._world = world

    @property
    def id(self) -> int:
        return self._id

    def send(self, message: str) -> None:
        self._world.append(message)


class Life:
    epoch_ms = now = 0
    had_effects = False
    generator = None

    def __init__(self, namespace: dict[str, object]) -> None:
        self.namespace = namespace


def run(*nodes: str) -> str:
    names: dict[str, object] = {}
    try:
        for source in nodes:
            names = guard.new_namespace() | {"environment": Environment(["secret"])}
            alive.append(names)
            wire.life = Life(names)
            exec(guard.admit(source, offered), names)
        return repr(names.get("result"))
    except guard.Refused as refused:
        return f"{refused.reason} at {refused.line}:{refused.column}: {refused.message}"
    except Exception as error:
        return f"{type(error).__name__}: {error}"


def is_lent_again(source: str) -> bool:
    """Whether a module serves a second life, after the first has called its function `live`."""
    addresses.freeze()
    namespaces.prepare(guard.admit(source, offered))
    wire.life = Life({})
    first = namespaces.borrow(False)
    first.namespace["live"]()
    namespaces.give_back(first)
    return namespaces.borrow(False) is first


def writable_shared_objects() -> str:
    """Follows every permitted attribute, and lists the paths to objects that are mutable and the same each time."""
    found: list[str] = []
    seen: dict[int, object] = {}
    waiting: list[tuple[str, Any, int]] = [
        (name, value, 0) for name, value in (guard_modules._modules | guard_modules.BUILTINS).items()
    ]
    waiting.append(("environment.send", Environment([]).send, 0))
    for path, thing, fresh in waiting:
        if id(thing) in seen or type(thing) in (bool, bytes, complex, float, int, str) or fresh > 2:
            continue
        seen[id(thing)] = thing
        if not fresh and _is_writable(thing):
            found.append(path)
        waiting.append((f"type({path})", type(thing), 0))
        if isinstance(thing, (dict, frozenset, list, set, tuple)):
            members = thing.values() if isinstance(thing, dict) else thing
            waiting += [(f"{path}[…]", member, fresh and id(member) not in guard_shared.SHARED) for member in members]
        for name in dir(thing):
            try:
                first, second = (_read_in_a_new_life(thing, name) for _ in range(2))
            except Exception:
                continue
            is_new = first is not second or (fresh and id(first) not in guard_shared.SHARED)
            # A fresh bound method or wrapper leads nowhere new, and there are thousands.
            if not (is_new and callable(first)):
                waiting.append((f"{path}.{name}", first, fresh + 1 if is_new else 0))
    return "\n".join(found)


def _read_in_a_new_life(thing: object, name: str) -> object:
    wire.life = Life({})
    return guard_attributes.checked_getattr(thing, name)


def guarded_names_in_logging() -> str:
    codes = [one.__code__ for one in guard_shared._kept if type(one) is FunctionType]
    names = {name for code in codes if code.co_filename == "logging.py" for name in code.co_names}
    names -= vars(own_logging.logging).keys()
    assert "_fmt" in names
    return " ".join(sorted(names & {*guard_attributes.PRIVATE, "__dict__"}))


def _is_writable(thing: object) -> bool:
    if isinstance(thing, (bytearray, dict, list, set)) or type(thing) is ModuleType:
        return True
    for name in ("planted", "__doc__", "__module__", "__name__", *getattr(type(thing), "__slots__", ())):
        try:
            guard_attributes.checked_setattr(thing, name, "planted")
        except Exception:
            continue
        return True
    return False


def _make_immutable(cls: type) -> None:
    guard_shared.flags_of(cls).value |= guard_shared._IMMUTABLE


alive: list[dict[str, object]] = []
kata = ModuleType("kata")
vars(kata).update(Ping=Ping, Body=Body, Environment=Environment)
offered = {"kata": kata, "asyncio": small_asyncio, "logging": own_logging.module(), "sys": small_sys.module()}
guard.seal(offered, {"print": lambda *_, **__: None}, _make_immutable)
# The judge's interpreter has no files either.
sys.meta_path[:] = [finder for finder in sys.meta_path if getattr(finder, "__name__", "") == "BuiltinImporter"]
