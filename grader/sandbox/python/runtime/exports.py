"""Checks that a module defines what the contract requires. The suite names each export as JavaScript does."""

import re
from typing import Any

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
    for contract_name, kind in exports:
        name = python_name(contract_name)
        wanted, base = _KINDS[kind]
        if name not in namespace:
            advice = f"Rename {contract_name}." if contract_name in namespace else "Define it at the top level."
            return f"Your code must define {name}, {wanted}. {advice}"
        value = namespace[name]
        if not (callable(value) if base is None else issubclass(type(value), base)):
            return f"{name} must be {wanted}, but it is {foreign(value).description}."
    return None
