"""Checks that one of the learner's objects has the contract's methods."""

from collections.abc import Iterable
from types import FunctionType


def require_methods(class_name: str, holder: object, names: Iterable[str]) -> None:
    for name in names:
        if not callable(getattr(holder, name, None)):
            refuse_hidden(class_name, holder, name)
            raise TypeError(f"{class_name} has no {name}() method")


def refuse_hidden(class_name: str, holder: object, name: str) -> None:
    """For a name that cannot be called. Raises if the class has such a method, which an attribute therefore hides."""
    method = getattr(type(holder), name, None)
    if type(method) is FunctionType:
        hides = f"which hides its {name}() method, so rename the attribute"
        error = TypeError(f"{class_name} has an attribute called {name}, {hides}")
        # None of the learner's code is running, so failure.py would find no line.
        vars(error)["line"] = method.__code__.co_firstlineno
        raise error
