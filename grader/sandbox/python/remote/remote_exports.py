"""What a contract asks the learner to define: functions, and perhaps a class with methods and fields."""

import inspect
from collections.abc import Callable
from dataclasses import dataclass
from types import FunctionType
from typing import Any

from remote_proxies import Proxies


@dataclass(slots=True)
class Export:
    name: str
    """Python's."""
    count: int
    """Of its arguments. If it starts the life, the environment follows them."""
    readers: list[tuple[int, Callable[[Any], Any]]]
    """For the arguments that need one, with their places."""
    starts_life: bool
    is_awaited: bool
    has_result: bool
    methods: tuple[str, ...] = ()
    fields: tuple[tuple[str, str], ...] = ()
    """Python's names with the judge's."""


def exports_of(proxies: Proxies) -> dict[str, Export]:
    """By the judge's names. The contract outlines them, and leaves them out of `__all__`."""
    values = proxies.values
    contract = values.contract

    def export_of(name: str, stub: Callable[..., Any]) -> Export:
        signature = inspect.signature(stub)
        kinds = [one.annotation for one in signature.parameters.values() if one.name != "self"]
        readers = [values.reader_of(kind) for kind in kinds if kind is not contract.Environment]
        is_awaited, has_result = inspect.iscoroutinefunction(stub), signature.return_annotation is not None
        needed = [(at, read) for at, read in enumerate(readers) if read]
        return Export(name, len(readers), needed, contract.Environment in kinds, is_awaited, has_result)

    found: dict[str, Export] = {}
    for name, stub in vars(contract).items():
        if name in contract.__all__ or name[0] == "_" or getattr(stub, "__module__", None) != contract.__name__:
            continue
        export = found[values.spelt(None, name)] = export_of(name, stub)
        if isinstance(stub, type):
            methods = {key: one for key, one in vars(stub).items() if type(one) is FunctionType and key[0] != "_"}
            found |= {values.spelt(stub, key): export_of(key, one) for key, one in methods.items()}
            export.methods = tuple(methods)
            export.fields = tuple((key, values.spelt(stub, key)) for key in inspect.get_annotations(stub))
    return found
