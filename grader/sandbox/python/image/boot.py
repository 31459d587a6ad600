"""Runs once, while an image is built. build-images.ts calls these two functions."""

import importlib
import json
import os
import sys
from importlib.machinery import ModuleSpec
from types import ModuleType


def load_runtime(sources: dict[str, str]) -> None:
    """Makes the runtime's modules importable, and imports all that every kata needs."""

    class Runtime:
        @staticmethod
        def find_spec(name: str, *_: object) -> ModuleSpec | None:
            return ModuleSpec(name, Runtime) if name in sources else None  # pyright: ignore[reportArgumentType]

        @staticmethod
        def create_module(_: ModuleSpec) -> None:
            return None

        @staticmethod
        def exec_module(module: ModuleType) -> None:
            exec(compile(sources.pop(module.__name__), f"{module.__name__}.py", "exec"), vars(module))

    sys.meta_path.insert(0, Runtime)  # pyright: ignore[reportArgumentType]
    for name in (*importlib.import_module("guard").PRELOADED, "turns"):
        importlib.import_module(name)


def load_kata(name: str, stub: str, driver: str) -> None:
    """Seals the interpreter, and prints the addresses that the image needs."""
    import turns
    import values
    import wire

    classes: list[int] = []
    events = turns.install(name, stub, driver, lambda kind: classes.append(id(kind)))
    # Nothing can be imported from here on, and a look for files would only fail.
    sys.meta_path.clear()
    entry_points = {"turn": turns.turn, "command": turns.command, "simplify": wire.simplify}
    constants = {"calls": wire.calls, "none": None, "true": True, "false": False}
    types = {"int": int, "float": float, "str": str, "tuple": tuple, "list": list, "foreign": values.Foreign}
    addresses = {key: id(one) for key, one in {**entry_points, **constants, **types}.items()}
    sealed = {"addresses": addresses, "events": events, "inbox": id(wire.inbox), "classes": classes}
    os.write(1, json.dumps(sealed).encode())
