"""The driver for the shared frames (grader/facade/remote). It knows a kata only by its api.pyi."""

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from types import CoroutineType
from typing import Any, ClassVar

import identity
import salted_hash
import small_asyncio
import tasks
from async_life import AsyncLife
from failure import failed
from life import synchronous
from methods import refuse_hidden, require_methods
from remote_calls import Callback
from remote_exports import Export, exports_of
from remote_fields import Fields
from remote_proxies import Proxies
from remote_values import Reader, Values, parsed, scan, scan_copying
from tasks import CancelledError, Future, Task
from unawaited import unawaited_calls
from wire import DONE, Frame, call

ASYNCIO_COROUTINES = ("asyncio.sleep", "asyncio.wait", "asyncio.wait_for")


class RemoteLife(AsyncLife):
    """A kata's driver subclasses it, and sets the names in capitals that it needs."""

    __slots__ = (
        "callback_ids",
        "callbacks",
        "constants",
        "failure",
        "fields",
        "instance",
        "last_call",
        "pending",
    )

    VALUES: ClassVar[Values]
    ERRORS: ClassVar[Mapping[str, type[Exception]]] = {}
    """By a rejection's `code`, or else its `name`. The class's annotations name its further members."""
    OWN: ClassVar[Iterable[type]] = ()
    """See `Proxies`."""
    CANCELLABLE: ClassVar[Collection[str]] = ()
    """The exports for which a `CancelledError` is as good as returning."""
    RECEIVER: ClassVar[str] = ""
    """In a kata without tasks and fields, the method that takes a sender and a message as JSON has them. Most events
    call it, so it gets a short way."""

    BUILTINS: ClassVar[Mapping[str, object]] = {"hash": salted_hash.hash}
    PROXIES: ClassVar[Proxies]
    EXPORTS: ClassVar[dict[str, Export]]

    def __init_subclass__(cls) -> None:
        cls.PROXIES = Proxies(cls.VALUES, cls.OWN)
        cls.EXPORTS = exports_of(cls.PROXIES)
        if any(export.is_awaited for export in cls.EXPORTS.values()):
            cls.OFFERED = {"asyncio": small_asyncio, **cls.OFFERED}

    def __init__(self) -> None:
        super().__init__()
        self.last_call = 0
        self.pending: dict[int, tuple[Future, str]] = {}
        self.callbacks: list[Callback] = []
        self.callback_ids: dict[object, int] = {}
        self.instance: Any = None
        self.fields: Fields | None = None
        self.failure: Frame | None = None

    def on_invoke(self, number: int, name: str, text: str) -> Frame:
        if name == self.RECEIVER:
            sender, message = (scan_copying if identity.doubted else scan)(text, 0)[0]
            # The event's own text is a new object each time, which CPython's cache of methods would miss.
            receive = getattr(self.instance, self.RECEIVER)
            if not callable(receive):
                refuse_hidden(type(self.instance).__name__, self.instance, name)
            if (result := receive(sender, message)) is not None:
                self.keep(number, self.EXPORTS[name], result)
            return DONE
        export = self.EXPORTS[name]
        given = [] if text == "[]" else parsed(text)
        if export.starts_life:
            self.constants: dict[str, Any] = given[-1]
        if len(given) > export.count:
            del given[export.count :]
        for at, read in export.readers:
            if at < len(given):
                given[at] = read(given[at])
        if export.starts_life:
            given.append(self.PROXIES.environment(None))
            function = self.namespace[export.name]
        else:
            function = getattr(self.instance, export.name)
            if not callable(function):
                refuse_hidden(type(self.instance).__name__, self.instance, export.name)
        if "asyncio" not in self.OFFERED:
            # There can be no tasks, so the event is spared the loop.
            if (result := function(*given)) is not None:
                self.keep(number, export, result)
            return self.fields.report(self.instance) if self.fields else DONE
        if export.is_awaited:
            self.handler = tasks.start(self.loop, self.finish(number, export, function, given))
        else:
            # Within the loop, even a constructor can create tasks.
            self.invoke_soon(number, export, function, given)
        return self.report()

    def invoke_soon(self, number: int, export: Export, function: Callable[..., object], given: list[object]) -> None:
        """Within `on_invoke`, this lambda would make every event allocate a cell for each of its variables."""
        self.loop.ready.append((lambda _: self.keep(number, export, function(*given)), None))

    def on_resolved(self, number: int, text: str) -> Frame:
        self.pending.pop(number)[0]._settle(text)
        return self.report()

    def on_rejected(self, number: int, text: str) -> Frame:
        future, name = self.pending.pop(number)
        told = parsed(text)
        code = told.get("code", told["name"])
        message = told["message"].removeprefix(f"{code}: ").replace(name, self.PROXIES.python_names.get(name, name))
        kind = self.ERRORS.get(code, TypeError)
        error = kind(message)
        for member in getattr(kind, "__annotations__", ()):
            setattr(error, member, told.get(member))
        future._settle(None, error)
        return self.report()

    def on_callback(self, number: int, text: str) -> Frame:
        callback = self.callbacks[number]
        self.soon(callback.function, *_read_all(callback.readers, parsed(text)))
        return self.report()

    def soon(self, callback: Callable[..., object], *given: object) -> None:
        self.loop.ready.append((lambda _: self.follow(callback(*given)), None))

    def follow(self, returned: object) -> None:
        """A callback may be an `async def`, as in JavaScript."""
        if "asyncio" in self.OFFERED and type(returned) is CoroutineType:
            Task(returned)
        else:
            synchronous(returned, "A callback")

    def keep(self, number: int, export: Export, result: object) -> None:
        if export.methods:
            self.instance = result
            self.fields = Fields(export.fields, self.VALUES) if export.fields else None
            require_methods(export.name, result, export.methods)
        elif result is not None:
            synchronous(result, f"{export.name}()")
            if export.has_result:
                call(("returned", number, self.VALUES.json_of(result)))

    async def finish(self, number: int, export: Export, function: Callable[..., object], given: list[object]) -> None:
        try:
            result = None
            try:
                result = function(*given)
                # As in JavaScript, a plain function may return the result itself.
                if type(result) is CoroutineType or isinstance(result, Awaitable):
                    result = await result
            except CancelledError:
                if export.name not in self.CANCELLABLE:
                    raise
            call(("returned", number, self.VALUES.json_of(result) if export.has_result else "null"))
        except BaseException as error:
            self.failure = self.failure or failed(error)

    def made(self, number: int) -> object:
        return self.instance

    def report(self) -> Frame:
        # Without asyncio, only a callback gives the loop work.
        if "asyncio" in self.OFFERED or self.loop.ready:
            last = super().report()
            if self.failure or last is not DONE:
                return self.failure or last
        return self.fields.report(self.instance) if self.fields else DONE

    def remarks(self, source: str) -> list[tuple[str, int]]:
        if "asyncio" not in self.OFFERED:
            return []
        return unawaited_calls(source, (*self.PROXIES.coroutines, *ASYNCIO_COROUTINES))

    def end(self) -> None:
        super().end()
        self.pending.clear()
        self.callbacks.clear()
        self.instance = self.fields = self.handler = None


def _read_all(readers: Sequence[Reader], values: list[Any]) -> list[object]:
    given = values[: len(readers)]
    for at in range(len(given)):
        if read := readers[at]:
            given[at] = read(given[at])
    return given
