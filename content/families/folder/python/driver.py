"""Connects every folder kata to the shared frames. One image serves them all, so `bind` adds a kata's own names."""

import dataclasses
import re
from collections.abc import Callable, Iterable
from enum import Enum
from typing import Any

import folder_kata as contract
import guard
import wire
from missing import lacking
from remote import RemoteLife
from remote_calls import ask, tell
from remote_exports import Export
from remote_records import DIGITS
from remote_values import Values, not_finite, parsed
from values import foreign
from wire import call

# Walking a value costs more than encoding it, so only JSON that may hide a converted key gets a walk. Such a key spells
# a number, true, false or null. The search is several times as fast if no alternatives precede the key's first letter.
find_doubtful_key = re.compile(r'"[-0-9tfn](?:[-+.e0-9]*|rue|alse|ull)":').search


class PlainValues(Values):
    """Refuses what would arrive as something else, because the learner would find the mistake only much later."""

    last_text = ""
    """Has no doubtful key. A broadcast repeats one text, which is then searched once and read by the judge once."""

    def encoded(self, value: object) -> str:
        try:
            text = "".join(self.encode(value, 0))
        except ValueError as error:
            raise not_finite(error) from None
        except TypeError:
            # The encoder's own complaint about a key says that an int would do.
            check(value)
            raise
        if text == self.last_text:
            return self.last_text
        if find_doubtful_key(text):
            check(value)
        else:
            self.last_text = text
        return text

    def refusal_of(self, value: object) -> Exception:
        return lacking(TypeError, f"JSON cannot hold {foreign(value).description}. {advice_on(value)}")


def check(value: Any) -> None:
    if isinstance(value, dict):
        for key, member in value.items():
            if not isinstance(key, str):
                advice = "Convert it with str, or send list(d.items())"
                raise lacking(TypeError, f"A key in JSON must be a str, not {foreign(key).description}. {advice}")
            if type(member) is not str:
                check(member)
    elif isinstance(value, (list, tuple)):
        for item in value:
            check(item)


def advice_on(value: object) -> str:
    if dataclasses.is_dataclass(value):
        return "Convert it with dataclasses.asdict"
    if isinstance(value, (set, frozenset)):
        return "Convert it with sorted"
    if isinstance(value, Enum):
        return "Use StrEnum or IntEnum"
    if isinstance(value, (bytes, bytearray)):
        return "Convert it with its method hex"
    return "Convert it with list" if isinstance(value, Iterable) else "Use dicts, lists, str, numbers, bool and None"


class Environment(contract.Environment):
    def send(self, to: int, message: object) -> None:
        if type(message) is dict and type(to) is int and 0 <= to < len(DIGITS):
            # Most events send. For the usual arguments this does what `tell` does, without its three further calls.
            text = encoded(message)
            life = wire.life
            life.last_call = number = life.last_call + 1
            call(("call", number, None, "send", DIGITS[to], text))
        else:
            tell(None, "send", (to, message))

    def set_timer(self, milliseconds: float, callback: Callable[[], object]) -> int:
        return wire.life.set_timer(milliseconds, callback)

    def clear_timer(self, timer: int | None) -> None:
        wire.life.clear_timer(timer)

    def random(self) -> float:
        return wire.ask(("random",)) or 0.0

    def now(self) -> float:
        return wire.life.constants["now"] + wire.life.now + 0.0


class Disk(contract.Disk):
    def load(self) -> Any:
        return ask("disk", "load")

    def save(self, state: object) -> None:
        tell("disk", "save", (state,))


def forwarder(key: str, name: str, parameters: list[str]) -> Callable[..., None]:
    """A compiled function takes keywords, and refuses wrong arguments in Python's own words."""
    listed = ", ".join(parameters)
    made: dict[str, Any] = {"_tell": tell}
    exec(f"def {name}(self, {listed}): _tell(None, {key!r}, [{listed}])", made)
    made[name].__qualname__ = f"Environment.{name}"
    return made[name]


class Driver(RemoteLife):
    VALUES = PlainValues(contract)
    OWN = (Environment,)
    RECEIVER = "receive"

    @classmethod
    def bind(cls, binding: str) -> None:
        """`binding` comes from ../contracts/bindings.ts, which puts only checked names in it."""
        kata = parsed(binding)
        for key, name, parameters in kata["operations"]:
            cls.EXPORTS[key] = Export(name, len(parameters), [], starts_life=False, is_awaited=False, has_result=False)
        cls.EXPORTS["Node"].methods = (*(name for _, name, _ in kata["operations"]), "receive")
        for key, name, parameters in kata["calls"]:
            guard.add_member(contract.Environment, name, forwarder(key, name, parameters))
        if kata["hasDisk"]:
            guard.add_member(contract.Environment, "disk", DISK)
        if kata["hasGroups"]:
            guard.add_member(contract.Environment, "groups", GROUPS)


DISK = property(lambda _: Disk())
GROUPS = property(lambda _: {name: tuple(ids) for name, ids in wire.life.constants["groups"].items()})
encoded = Driver.VALUES.encoded
