"""What `doctor` tries from behind the guard, where only WebAssembly's wall is left. No learner can call it."""

import _socket
import posix
from _imp import create_builtin
from collections.abc import Callable
from importlib.machinery import ModuleSpec

_TRIALS: dict[str, Callable[[str], object]] = {
    "compute": len,
    "read": lambda path: posix.open(path, posix.O_RDONLY),
    "write": lambda path: posix.open(path, posix.O_WRONLY | posix.O_CREAT),
    "socket": lambda _: _socket.socket(),
    "process": posix.system,
    # Pyodide's bridge to JavaScript. Without its own start-up code, CPython does not know this module.
    "javascript": lambda _: create_builtin(ModuleSpec("_pyodide_core", None)),
}


def succeeds(trial: str, argument: str) -> bool | None:
    """None if the trial itself is broken. Most never return, because they stop the interpreter."""
    try:
        return _TRIALS[trial](argument) is not None
    except OSError:
        return False
    except Exception:
        return None
