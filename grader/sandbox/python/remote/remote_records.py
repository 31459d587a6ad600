"""Compiles a writer and a reader for a contract's dataclass, as `dataclasses` compiles its `__init__`.

A cluster passes a message in almost every event, and a loop over its fields costs more than the learner's handler. This
runs only while an image is built, and only on the contract's names.
"""

from _json import encode_basestring_ascii
from collections.abc import Callable, Mapping
from dataclasses import Field
from typing import Any

_USUAL: dict[object, str] = {int: "value", str: "quoted(value)", bool: "('true' if value else 'false')"}
"""By a field's annotation: the JSON of a value that has exactly this type."""


def compiled_writer(
    fields: Mapping[str, Field[Any]], tag: str | None, json_of: Callable[[object], str]
) -> Callable[[Any], str]:
    """`fields` go by their names in JSON. `json_of` writes every other value, so that the suite can judge it."""
    members = [f'"type":"{tag}"'] if tag else []
    members += [f'"{key}":{{{_expression_for(field)}}}' for key, field in fields.items()]
    source = "lambda record: f'{{" + ",".join(members) + "}}'"
    return eval(source, {"json_of": json_of, "quoted": encode_basestring_ascii})


def _expression_for(field: Field[Any]) -> str:
    kind: Any = field.type
    if kind not in _USUAL:
        return f"json_of(record.{field.name})"
    return f"{_USUAL[kind]} if type(value := record.{field.name}) is {kind.__name__} else json_of(value)"


def compiled_reader(kind: type, readers: Mapping[str, Callable[[Any], Any] | None]) -> Callable[[Any], Any]:
    """`readers` has every field in order, by its name in JSON. None of them may be missing from a value."""
    given = [f"readers[{key!r}](members[{key!r}])" if read else f"members[{key!r}]" for key, read in readers.items()]
    return eval(f"lambda members: kind({', '.join(given)})", {"kind": kind, "readers": readers})
