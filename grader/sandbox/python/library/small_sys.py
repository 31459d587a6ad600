"""As much of `sys` as a program needs to say where its output goes."""

import sys
from types import ModuleType
from typing import NoReturn

import output
import wire
from missing import lacking_attribute


class Console:
    __slots__ = ()

    def write(self, text: str, /) -> int:
        if not isinstance(text, str):
            raise TypeError(f"write() argument must be str, not {type(text).__name__}")
        if wire.watched:
            output.print(str.__str__(text), end="")
        return len(text)

    def flush(self) -> None:
        pass

    def isatty(self) -> bool:
        return False


console = Console()


def _lacking(name: str) -> NoReturn:
    raise lacking_attribute(name, f"The judge’s sys has no {name}. It has only stdout, stderr, exc_info and exception")


def module() -> ModuleType:
    made = ModuleType("sys")
    vars(made).update(stdout=console, stderr=console, exc_info=sys.exc_info, exception=sys.exception)
    vars(made)["__getattr__"] = _lacking
    return made
