"""Turns a contract's values into the shared frames' JSON and back, as its annotations say. Knows no kata."""

import dataclasses
import re
from _json import encode_basestring_ascii, make_encoder, make_scanner
from collections.abc import Callable, Mapping
from json import JSONDecoder
from types import ModuleType
from typing import Any, Literal, Union, get_args, get_origin

import identity
from missing import lacking
from remote_records import compiled_reader, compiled_writers
from values import foreign

type Reader = Callable[[Any], Any] | None
"""Makes the contract's value from JSON's. None if JSON's own serves."""

# `json.loads` and `json.dumps` spend most of their time on the way to the scanner and the encoder.
scan = make_scanner(JSONDecoder())  # pyright: ignore[reportArgumentType]
scan_copying = make_scanner(JSONDecoder(parse_int=identity.parsed_copy))  # pyright: ignore[reportArgumentType]


def parsed(text: str, read: Reader = None) -> Any:
    # Most answers are nothing or a plain text, and need no scanner.
    if text == "null":
        value = None
    elif text[0] == '"' and "\\" not in text:
        value = text[1:-1]
    else:
        value = (scan_copying if identity.doubted else scan)(text, 0)[0]
    return value if read is None else read(value)


def not_finite(complaint: ValueError) -> Exception:
    """Returns the error to raise in place of the encoder's own."""
    return lacking(ValueError, f"The judge takes only finite numbers. {complaint}")


class Values:
    """A dataclass travels as an object, whose members are its fields in camelCase."""

    def __init__(
        self,
        contract: ModuleType,
        *,
        spelling: Mapping[str, str] | None = None,
        tags: Mapping[type, str] | None = None,
        writers: Mapping[type, Callable[[Any], object]] | None = None,
    ) -> None:
        """`spelling` has the names that differ otherwise in api.d.ts, perhaps after their class: "Lease.id". `tags` has
        the `type` of each dataclass in a union. `writers` turn objects of other classes into JSON's values.
        """
        self.contract = contract
        self.spelling = spelling or {}
        self.tags = tags or {}
        records = [one for one in vars(contract).values() if isinstance(one, type) and dataclasses.is_dataclass(one)]
        self.writers = {kind: self.writer_of(kind) for kind in records} | dict(writers or {})
        self.encode = make_encoder(None, self.written, encode_basestring_ascii, None, ":", ",", False, False, False)
        self.frozen = {id(kind) for kind in records if vars(kind)["__dataclass_params__"].frozen}
        self.shortcuts: dict[int, Callable[[Any], str]] = {
            id(int): repr,
            id(str): encode_basestring_ascii,
            id(list): self.list_json,
        }
        """What writes the same JSON as `encode`, but sooner. By an exact type's id, because a class's hash is slow."""
        self.list_shortcuts: dict[int, Callable[[Any], str]] = {}
        """The same for a list, by its first item."""
        for kind in filter(_is_plain, records):
            if kind not in (writers or ()):
                fields = {self.spelt(kind, field.name): field for field in dataclasses.fields(kind)}
                compiled = compiled_writers(kind, fields, self.tags.get(kind), self.json_of, self.encoded)
                self.shortcuts[id(kind)], self.list_shortcuts[id(kind)] = compiled

    def spelt(self, owner: type | None, name: str) -> str:
        own = self.spelling.get(f"{owner.__name__}.{name}" if owner else name) or self.spelling.get(name)
        return own or re.sub("_([a-z])", lambda found: found[1].upper(), name)

    def json_of(self, value: object) -> str:
        write = self.shortcuts.get(id(type(value)))
        return self.encoded(value) if write is None else write(value)

    def list_json(self, items: list[object]) -> str:
        if not items:
            return "[]"
        write = self.list_shortcuts.get(id(type(items[0])))
        return self.encoded(items) if write is None else write(items)

    def encoded(self, value: object) -> str:
        try:
            return "".join(self.encode(value, 0))
        except ValueError as error:
            raise not_finite(error) from None

    def written(self, value: object) -> object:
        for kind in type(value).__mro__:
            if write := self.writers.get(kind):
                return write(value)
        raise self.refusal_of(value)

    def refusal_of(self, value: object) -> Exception:
        advice = "Convert it with dataclasses.asdict" if dataclasses.is_dataclass(value) else "Use the contract’s types"
        # The verdict names this mistake even if the program catches the error.
        return lacking(TypeError, f"JSON cannot hold {foreign(value).description}. {advice}")

    def writer_of(self, kind: type) -> Callable[[Any], object]:
        """A field that is None is left out, unless the class requires it."""
        tag: dict[str, object] = {"type": self.tags[kind]} if kind in self.tags else {}
        parts = [
            (field.name, self.spelt(kind, field.name), self.literals_of(field.type), field.default is None)
            for field in dataclasses.fields(kind)
        ]

        def write(record: object) -> object:
            members = tag.copy()
            for name, key, literals, is_optional in parts:
                value = getattr(record, name)
                if value is not None or not is_optional:
                    members[key] = literals.get(value, value) if literals and isinstance(value, str) else value
            return members

        return write

    def literals_of(self, kind: object) -> dict[str, str]:
        """A literal may name a field, and is then spelt as that is."""
        return {one: self.spelt(None, one) for one in get_args(kind)} if get_origin(kind) is Literal else {}

    def reader_of(self, kind: Any) -> Reader:
        origin, inner = get_origin(kind), get_args(kind)
        if origin is Union:
            return self.union_reader(inner)
        if origin in (list, tuple):
            read = self.reader_of(inner[0])
            if origin is list:
                return read and (lambda items: [read(item) for item in items])
            return (lambda items: tuple(map(read, items))) if read else tuple
        return self.record_reader(kind) if isinstance(kind, type) and dataclasses.is_dataclass(kind) else None

    def union_reader(self, kinds: tuple[Any, ...]) -> Reader:
        readers = {self.tags.get(kind): read for kind in kinds if (read := self.reader_of(kind))}
        if None in readers:
            return lambda value: None if value is None else readers[None](value)
        return (lambda value: value and readers[value["type"]](value)) if readers else None

    def record_reader(self, kind: type) -> Callable[[Any], Any]:
        """A missing member leaves its field's default."""
        parts = [(self.spelt(kind, one.name), self.reader_of(one.type), one) for one in dataclasses.fields(kind)]
        if _is_plain(kind):
            return compiled_reader(kind, {key: read for key, read, _ in parts})

        def read_record(members: dict[str, Any]) -> object:
            # Passing the fields by position is several times as fast as by name.
            found = [
                (read(members[key]) if read else members[key]) if key in members else _default_of(field)
                for key, read, field in parts
            ]
            return kind(*found)

        return read_record


def _is_plain(kind: type) -> bool:
    """Whether no field of the dataclass may be left out or need another spelling."""
    return all(
        _default_of(field) is dataclasses.MISSING and get_origin(field.type) not in (Literal, Union)
        for field in dataclasses.fields(kind)
    )


def _default_of(field: dataclasses.Field[Any]) -> object:
    return field.default if field.default_factory is dataclasses.MISSING else field.default_factory()
