"""Plays a program's `main` as one life, behind the guard and with the judge's asyncio, for asyncio.test.ts."""

import json

import addresses
import forgotten
import guard
import namespaces
import tasks
import wire
from async_life import AsyncLife
from failure import failed
from guard_harness import offered
from wire import DONE, Frame


class Lenient(AsyncLife):
    __slots__ = ()


class Strict(AsyncLife):
    __slots__ = ()
    FAILS_ON_FORGOTTEN_ERROR = True


def load(source: str) -> None:
    addresses.freeze()
    namespaces._idle.clear()
    namespaces._misses = 0
    namespaces.prepare(guard.admit(source, offered))


def play(is_strict: bool, watched: bool) -> str:
    """Runs the loaded program until it fails or has no timer left. Returns what happened, as JSON."""
    forgotten._of_watched_lives.clear()
    wire.calls.clear()
    wire.life = life = Strict() if is_strict else Lenient()
    pooled = len(namespaces._idle)
    life.on_start(0, 0, watched)
    was_lent_before = len(namespaces._idle) < pooled
    main = tasks.start(life.loop, life.namespace["main"]())
    # Like a driver, this retrieves the error itself.
    main.add_done_callback(tasks.Task.cancel)
    last, calls = _play_events(life)
    if last is DONE and main._error is not None:
        last = failed(main._error)
    outcome = {
        "log": "\n".join(life.namespace["lines"]),
        "calls": calls,
        "endedMs": life.now,
        "failure": None if last is DONE else last[1:],
        "remarks": forgotten.remarks(),
        "wasLentBefore": was_lent_before,
    }
    life.end()
    return json.dumps(outcome)


def _play_events(life: AsyncLife) -> tuple[Frame, list[str]]:
    calls: list[str] = []
    due: dict[int, float] = {}
    last = life.report()
    while True:
        for call in wire.calls:
            if call[0] == "setTimer":
                due[call[1]] = life.now + call[2]
                calls.append(f"set {call[2]}")
            elif call[0] == "clearTimer":
                del due[call[1]]
                calls.append("clear")
        wire.calls.clear()
        if last is not DONE or not due:
            return last, calls
        timer = min(due, key=due.__getitem__)
        life.now = due.pop(timer)
        last = life.on_timer(timer)
