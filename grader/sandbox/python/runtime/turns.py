"""The interpreter's two entry points: `turn` for a life's event, and `command` for the transport's own needs."""

import gc
import sys
from collections.abc import Callable
from marshal import loads
from types import ModuleType
from typing import Any

import endless
import exports
import forgotten
import guard
import identity
import missing
import namespaces
import output
import own_logging
import seeded_random
import small_sys
import trials
import wire
from failure import failed
from life import Life
from wire import DONE, Frame, calls, inbox

_lives: dict[int, Life] = {}
_handlers: dict[str, Callable[..., Frame]] = {}
_offered: list[str] = []
_new_life: Callable[[], Life] = Life
_shared: Any = vars(wire)
"""Setting a module's attribute through its dict is several times as fast."""


def install(name: str, stub: str, driver_source: str, make_immutable: Callable[[type], None]) -> None:
    """Adds a kata, and seals the interpreter. The image is taken next."""
    global _new_life
    # The stub is the module, so the two cannot disagree.
    contract = sys.modules[name] = ModuleType(name)
    # Optimising drops its docstrings, which an attempt from memory could otherwise print.
    exec(compile(stub, f"{name}.pyi", "exec", optimize=2), vars(contract))
    driver = sys.modules["driver"] = ModuleType("driver")
    exec(compile(driver_source, "driver.py", "exec"), vars(driver))

    _new_life = driver.Driver
    for method in dir(driver.Driver):
        if method.startswith("on_"):
            first, *others = method.removeprefix("on_").split("_")
            _handlers[first + "".join(map(str.capitalize, others))] = getattr(driver.Driver, method)
    standard = {"logging": own_logging.module(), "random": seeded_random.module(), "sys": small_sys.module()}
    offered = {name: contract, **standard, **driver.Driver.OFFERED}
    _offered.extend(offered)
    guard.seal(offered, {"print": output.print, **driver.Driver.BUILTINS}, make_immutable)
    gc.collect()
    gc.freeze()
    gc.set_threshold(10_000)


def turn() -> bool:
    """Returns True in place of the call `DONE`. It runs for every event, so each step in it counts."""
    number, name, now, arguments = loads(inbox)
    calls.clear()
    try:
        life = _shared["life"] = _lives[number]
    except KeyError:
        life = _shared["life"] = _lives[number] = _new_life()
    life.now = now
    if life.watched is not wire.watched:
        wire.watched = life.watched
    try:
        # Unpacking after `life` would build a list, and then a tuple.
        last = _handlers[name](*((life,) + arguments))  # noqa: RUF005
    except BaseException as error:
        last = failed(error)
    if life.watched:
        output.finish_line()
    if last is DONE:
        return True
    calls.append(last)
    return False


def command() -> None:
    _, name, _, arguments = loads(inbox)
    calls.clear()
    if name in ("end", "restart"):
        for number in arguments:
            if number in _lives:
                _lives.pop(number).end()
        if name == "restart":
            missing.forget()
    elif name == "missed":
        calls.extend(missing.frames())
    elif name == "wait":
        life = _lives[arguments[0]]
        if wait := life.wait():
            calls.append(("done", wait[0], life.now - wait[1]))
    elif name == "remarks":
        calls.extend(("remark", *remark) for remark in (*forgotten.remarks(), *identity.remarks()))
    elif name in ("sampler", "try"):
        calls.append(("done", id(endless.sample) if name == "sampler" else trials.succeeds(*arguments)))
    elif refusal := _load(*arguments):
        calls.append(refusal)


def _load(source: str, wanted: list[list[str]]) -> Frame | None:
    try:
        namespaces.prepare(guard.admit(source, _offered))
    except guard.Refused as refused:
        return ("refused", refused.reason, refused.message, refused.line, refused.column)
    except SyntaxError as error:
        return ("refused", "syntax", f"{type(error).__name__}: {error.msg}", error.lineno, error.offset)
    if identity.doubted:
        _handlers.update({name: identity.with_copied_numbers(handler) for name, handler in _handlers.items()})
    life: Any = _new_life()
    wire.life = life
    try:
        life.on_start(0, 0, False)
    except BaseException as error:
        return failed(error)
    complaint = exports.complaint(life.namespace, wanted)
    life.end()
    if complaint is None:
        calls.extend(("remark", *remark) for remark in life.remarks(source))
    return None if complaint is None else ("refused", "missing-export", complaint)
