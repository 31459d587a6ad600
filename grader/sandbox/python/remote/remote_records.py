"""Compiles a writer and a reader for a contract's dataclass, as `dataclasses` compiles its `__init__`.

A cluster passes a message in almost every event, and a loop over its fields costs more than the learner's handler. This
runs only while an image is built, and only on the contract's names.
"""

from _json import encode_basestring_ascii
from collections.abc import Callable, Mapping
from dataclasses import Field
from typing import Any

type Writer = Callable[[Any], str]

DIGITS = tuple(map(str, range(256)))
"""CPython takes several allocations to format even the smallest int."""
_USUAL: dict[object, str] = {
    int: f"(digits[value] if 0 <= value < {len(DIGITS)} else value)",
    str: "quoted(value)",
    bool: "('true' if value else 'false')",
}
"""By a field's annotation: the JSON of a value that has exactly this type."""


def compiled_writers(
    kind: type, fields: Mapping[str, Field[Any]], tag: str | None, json_of: Writer, encoded: Writer
) -> tuple[Writer, Writer]:
    """For a record, and for a list of them. `fields` go by their names in JSON.

    `json_of` writes any other value in a field, and `encoded` any other item, so that the suite can judge it.
    """
    members = [f'"type":"{tag}"'] if tag else []
    members += [f'"{key}":{{{_expression_for(field)}}}' for key, field in fields.items()]
    text = "f'{{" + ",".join(members) + "}}'"
    texts = f"[{text} if type(record) is kind else encoded(record) for record in records]"
    names = {"kind": kind, "json_of": json_of, "encoded": encoded, "quoted": encode_basestring_ascii, "digits": DIGITS}
    return eval(f"lambda record: {text}", names), eval(f"lambda records: '[' + ','.join({texts}) + ']'", names)


def _expression_for(field: Field[Any]) -> str:
    kind: Any = field.type
    if kind not in _USUAL:
        return f"json_of(record.{field.name})"
    return f"{_USUAL[kind]} if type(value := record.{field.name}) is {kind.__name__} else json_of(value)"


def compiled_reader(kind: type, readers: Mapping[str, Callable[[Any], Any] | None]) -> Callable[[Any], Any]:
    """`readers` has every field in order, by its name in JSON. None of them may be missing from a value."""
    given = [f"readers[{key!r}](members[{key!r}])" if read else f"members[{key!r}]" for key, read in readers.items()]
    return eval(f"lambda members: kind({', '.join(given)})", {"kind": kind, "readers": readers})
