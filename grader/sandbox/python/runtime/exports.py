"""Checks that a module defines what the contract requires. The suite names each export as JavaScript does."""

import re
from typing import Any

from guard_shared import SHARED
from values import foreign

_KINDS: dict[str, tuple[str, type | tuple[type, ...] | None]] = {
    "class": ("a class", type),
    "function": ("a function", None),
    "string": ("a str", str),
    "array": ("a list", (list, tuple)),
}


def python_name(name: str) -> str:
    return name if name[0].isupper() else re.sub("[A-Z]", lambda capital: f"_{capital[0].lower()}", name)


def complaint(namespace: dict[str, Any], exports: list[list[str]]) -> str | None:
    kinds = {python_name(name): _KINDS[kind] for name, kind in exports}
    # Importing the contract's outline defines nothing.
    missing = [name for name in kinds if name not in namespace or id(namespace[name]) in SHARED]
    if missing:
        *others, last = (f"{kinds[name][0]} named {name}" for name in missing)
        listed = f"{', '.join(others)} and {last}" if others else last
        defined = [name for name in namespace if name not in kinds and name.isidentifier()]
        return f"Your code must define {listed}. {_advice(missing, defined, namespace)}"
    for name, (wanted, base) in kinds.items():
        value = namespace[name]
        if not (callable(value) if base is None else issubclass(type(value), base)):
            return f"{name} must be {wanted}, but it is {foreign(value).description}."
    return None


def _advice(missing: list[str], defined: list[str], namespace: dict[str, Any]) -> str:
    """`handlePayment` is akin to `handle_payment`, and `RaftNode` to `Node`. An imported name is akin to nothing."""
    for name in missing:
        for other in defined:
            wanted, found = (each.replace("_", "").lower() for each in (name, other))
            if wanted in found and id(namespace[other]) not in SHARED:
                return f"Rename {other[:60]} to {name}."
    return f"Define {'it' if len(missing) == 1 else 'them'} at the top level, without indentation."
