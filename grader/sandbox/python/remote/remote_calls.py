"""The shared frames' calls, made for whichever life is running. A kata's driver may use them where its contract's
function differs from api.d.ts in more than spelling.
"""

from _json import encode_basestring_ascii
from collections.abc import Callable, Iterable, Sequence
from types import CoroutineType, MethodType
from typing import Any

import wire
from remote_records import DIGITS
from remote_values import Reader, parsed
from tasks import Future

type Holder = str | int | None
"""None for the environment, the name of one of its members, or the number of the call that returned a handle."""
type Call[Result] = CoroutineType[Any, Any, Result]


class Callback:
    """An argument that the judge may call. `readers` are for its own arguments."""

    __slots__ = ("function", "readers")

    def __init__(self, function: Callable[..., object], readers: Sequence[Reader] = (None,)) -> None:
        self.function = function
        self.readers = readers


def ask(holder: Holder, name: str, given: Iterable[object] = (), read: Reader = None) -> Any:
    """Reads a property, or calls a function that answers at once."""
    return parsed(wire.ask(("ask", holder, name, *_arguments(given))), read)


def tell(holder: Holder, name: str, given: Iterable[object] = ()) -> int:
    """Calls a function that returns nothing or a handle. Returns the call's number."""
    arguments = _arguments(given)
    life = wire.life
    life.last_call = number = life.last_call + 1
    wire.call(("call", number, holder, name, *arguments))
    return number


def later(holder: Holder, name: str, given: Iterable[object] = (), read: Reader = None) -> Call[Any]:
    """Returns a coroutine that makes the call, and waits for its outcome."""
    # A task would make the call without any of the learner's frames, so this notes the line now.
    return _outcome(holder, name, _arguments(given), read, wire.current_line() if wire.watched else None)


async def _outcome(holder: Holder, name: str, arguments: list[str | int], read: Reader, line: int | None) -> Any:
    life = wire.life
    life.last_call = number = life.last_call + 1
    future = Future(life.loop)
    life.pending[number] = (future, name)
    if line is not None:
        wire.calls.append(("line", line))
    wire.calls.append(("call", number, holder, name, *arguments))
    return parsed(await future, read)


def _arguments(given: Iterable[object]) -> list[str | int]:
    # Most are texts or ids, for which a call into Python code would cost more than the encoding.
    arguments: list[str | int] = []
    for one in given:
        if type(one) is str:
            arguments.append(encode_basestring_ascii(one))
        elif type(one) is int:
            arguments.append(DIGITS[one] if 0 <= one < len(DIGITS) else f"{one}")
        elif one is None:
            arguments.append("null")
        elif type(one) is dict:
            arguments.append(wire.life.VALUES.encoded(one))
        else:
            arguments.append(_id_of(one) if type(one) is Callback else wire.life.VALUES.json_of(one))
    return arguments


def _id_of(value: Callback) -> int:
    life = wire.life
    # One function has one id for each kind of callback that it serves as. Each `self.method` is a new object, though.
    function = value.function
    method: Any = function
    parts = (method.__func__, method.__self__) if type(function) is MethodType else (function,)
    identity = (id(value.readers), *map(id, parts))
    if identity not in life.callback_ids:
        life.callback_ids[identity] = len(life.callbacks)
        life.callbacks.append(value)
    return life.callback_ids[identity]
