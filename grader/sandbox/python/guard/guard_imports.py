"""Which modules a learner may import, and what to use in place of the others."""

from collections.abc import Collection

STANDARD = (
    *("__future__", "abc", "bisect", "collections", "collections.abc", "contextlib", "copy", "dataclasses"),
    *("datetime", "enum", "functools", "graphlib", "hashlib", "heapq", "http", "itertools", "json", "math"),
    *("operator", "re", "string", "textwrap", "types", "typing"),
)
"""`logging`, `random` and `sys` are not here: the runtime offers its own."""

_ADVICE = {
    "time calendar zoneinfo sched timeit": (
        "the judge's time is virtual. Use the environment's now(), if there is one, which counts milliseconds"
    ),
    "uuid secrets": (
        "runs must repeat. Build an id from values that stay the same after a retry or a restart, as an f-string or"
        " with hashlib. For a random number, use the one that the contract offers, if any"
    ),
    "warnings traceback pprint pdb loguru structlog": "use print or logging, whose output appears with the verdict",
    "threading _thread multiprocessing concurrent queue signal": (
        "each node or request has one thread and its own memory, so no lock could keep another out. Coordinate them"
        " through what the judge passes to you. For a queue, use collections.deque"
    ),
    "asyncio trio anyio": "this kata is synchronous. Write plain functions, without async or await",
    "os io pathlib shutil subprocess tempfile sqlite3 shelve": (
        "your code has no files or processes. Use print for output, and what the judge passes to you for the rest"
    ),
    "socket ssl select selectors urllib requests httpx aiohttp flask fastapi django redis": (
        "the judge simulates the network. Use what it passes to your code"
    ),
    "pickle marshal": "use copy.deepcopy to copy a value, or json to turn it into text",
    "typing_extensions": "this is Python 3.14, so import the same names from typing",
    "pydantic attr attrs": "use dataclasses",
    "numpy pandas scipy statistics decimal fractions array": "use lists, numbers and math",
    "unittest pytest doctest": 'move your tests into an `if __name__ == "__main__":` block, which the judge skips',
}


def import_refusal(name: str, offered: Collection[str]) -> str | None:
    """Why `name` can't be imported, or None if it can. A relative import's name begins with a dot."""
    if name in STANDARD or name in offered:
        return None
    package = name.partition(".")[0]
    start = f"You can't import {name[:60]} here"
    if not package:
        return f"{start}: your code is one file, in no package. Remove the dot."
    if package == "logging":
        return f"{start}. Use logging.basicConfig or logging.StreamHandler."
    if package in STANDARD or package in offered:
        return f"{start}. Import what you need from {package} itself."
    for modules, advice in _ADVICE.items():
        if package in modules.split():
            return f"{start}: {advice}."
    return f"{start}. You can import {', '.join(sorted({*STANDARD, *offered}))}."
