"""The interpreter's two entry points: `turn` for a life's event, and `command` for the transport's own needs."""

import gc
import sys
from collections.abc import Callable
from contextlib import suppress
from marshal import loads
from types import ModuleType
from typing import Any

import addresses
import endless
import exports
import forgotten
import guard
import identity
import layouts
import missing
import namespaces
import output
import own_fields
import own_logging
import seeded_random
import small_sys
import trials
import wire
from failure import failed
from life import Life
from wire import DONE, Frame, calls, inbox

_lives: dict[int, Life] = {}
_handlers: list[Callable[..., Frame]] = []
_offered: list[str] = []
_source = ""
_new_life: Callable[[], Life] = Life
_shared: Any = vars(wire)
"""Setting a module's attribute through its dict is several times as fast."""


def install(name: str, stub: str, driver_source: str, make_immutable: Callable[[type], None]) -> list[str]:
    """Adds a kata, seals the interpreter, and returns the events' names. The image is taken next."""
    global _new_life
    # The stub is the module, so the two cannot disagree.
    contract = sys.modules[name] = ModuleType(name)
    # Optimising drops its docstrings, which an attempt from memory could otherwise print.
    exec(compile(stub, f"{name}.pyi", "exec", optimize=2), vars(contract))
    driver = sys.modules["driver"] = ModuleType("driver")
    exec(compile(driver_source, "driver.py", "exec"), vars(driver))

    _new_life = driver.Driver
    events: list[str] = []
    for method in dir(driver.Driver):
        if method.startswith("on_"):
            first, *others = method.removeprefix("on_").split("_")
            events.append(first + "".join(map(str.capitalize, others)))
            _handlers.append(getattr(driver.Driver, method))
    standard = {"logging": own_logging.module(), "random": seeded_random.module(), "sys": small_sys.module()}
    offered = {name: contract, **standard, **driver.Driver.OFFERED}
    _offered.extend(offered)
    guard.seal(offered, {"print": output.print, **driver.Driver.BUILTINS}, make_immutable)
    gc.collect()
    addresses.freeze()
    gc.set_threshold(10_000)
    return events


def turn() -> bool:
    """Returns True in place of the call `DONE`. It runs for every event, so each step in it counts."""
    event = loads(inbox)
    if calls:
        calls.clear()
    if (life := _lives.get(event[0])) is None:
        life = _lives[event[0]] = _new_life()
    _shared["life"] = life
    life.now = event[2]
    if life.watched is not wire.watched:
        wire.watched = life.watched
    try:
        handler = _handlers[event[1]]
        # A call with `*` builds three sequences, which costs more than many events do.
        match len(event):
            case 4:
                last = handler(life, event[3])
            case 5:
                last = handler(life, event[3], event[4])
            case 6:
                last = handler(life, event[3], event[4], event[5])
            case 7:
                last = handler(life, event[3], event[4], event[5], event[6])
            case 8:
                last = handler(life, event[3], event[4], event[5], event[6], event[7])
            case _:
                last = handler(life, *event[3:])
    except BaseException as error:
        last = failed(error)
    if life.watched:
        output.finish_line()
    if last is DONE:
        return True
    calls.append(last)
    return False


def command() -> None:
    _, name, _, *arguments = loads(inbox)
    calls.clear()
    if name in ("end", "restart"):
        for number in arguments:
            if number in _lives:
                _lives.pop(number).end()
        if name == "restart":
            missing.forget()
            layouts.known.clear()
    elif name == "missed":
        calls.extend(missing.frames())
    elif name == "wait":
        life = _lives[arguments[0]]
        if wait := life.wait():
            calls.append(("done", wait[0], life.now - wait[1]))
    elif name == "fields":
        life_number, number, *limits = arguments
        # An error here would stop the interpreter, and so change the verdict.
        with suppress(Exception):
            if fields := own_fields.Writer(*limits).fields(_lives[life_number].made(number)):
                calls.append(fields)
    elif name == "remarks":
        remarks = (*_new_life().remarks(_source), *forgotten.remarks(), *identity.remarks())
        calls.extend(("remark", *remark) for remark in remarks)
    elif name in ("sampler", "try"):
        calls.append(("done", id(endless.sample) if name == "sampler" else trials.succeeds(*arguments)))
    elif refusal := _load(*arguments):
        calls.append(refusal)


def _load(source: str, wanted: list[list[str]], module: str = "", binding: str = "") -> Frame | None:
    """`module` and `binding` turn an image that many katas share into one kata's."""
    global _source
    _source = source
    if module:
        guard.rename_module(_offered[0], module)
        _offered[0] = module
        sys.modules["driver"].Driver.bind(binding)
    try:
        namespaces.prepare(guard.admit(source, _offered))
    except guard.Refused as refused:
        return ("refused", refused.reason, refused.message, refused.line, refused.column)
    except SyntaxError as error:
        return ("refused", "syntax", f"{type(error).__name__}: {error.msg}", error.lineno, error.offset)
    if identity.doubted:
        _handlers[:] = map(identity.with_copied_numbers, _handlers)
    life: Any = _new_life()
    wire.life = life
    try:
        life.on_start(0, 0, False)
    except BaseException as error:
        return failed(error)
    complaint = exports.complaint(life.namespace, wanted)
    life.end()
    return None if complaint is None else ("refused", "missing-export", complaint)
