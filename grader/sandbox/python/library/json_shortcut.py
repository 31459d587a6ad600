"""Takes `json.dumps` and `json.loads` straight to their C code, if they get no options.

For a short value, the library's way there costs more than the work itself, and each request of payments takes it.
"""

import json
from _json import encode_basestring_ascii, make_encoder, make_scanner
from typing import Any

_dumps_in_full, _loads_in_full = json.dumps, json.loads
_refuse = json.JSONEncoder().default
_scan = make_scanner(json.JSONDecoder())  # pyright: ignore[reportArgumentType]


def dumps(obj: object, **options: Any) -> str:
    if options:
        return _dumps_in_full(obj, **options)
    # An encoder remembers the containers that it is within, so each call needs its own.
    return "".join(make_encoder({}, _refuse, encode_basestring_ascii, None, ": ", ", ", False, False, True)(obj, 0))


def loads(s: Any, **options: Any) -> Any:
    if type(s) is str and not options:
        try:
            value, end = _scan(s, 0)
            if end == len(s):
                return value
        except StopIteration:
            # The library skips white space, or explains the mistake.
            pass
    return _loads_in_full(s, **options)


def install() -> None:
    for shortcut in (dumps, loads):
        shortcut.__module__ = "json"
        setattr(json, shortcut.__name__, shortcut)
