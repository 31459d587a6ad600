"""The payments kata's frames (facade/index.ts) as a call of the learner's `handle_payment`."""

from _json import encode_basestring_ascii, make_encoder, make_scanner
from collections.abc import Awaitable, Callable
from json import JSONDecoder
from math import isfinite
from types import CoroutineType
from typing import Any, NoReturn

import idempotent_payments as contract
import salted_hash
import small_asyncio
import tasks
import wire
from async_life import AsyncLife
from failure import failed
from idempotent_payments import Charge, FailureMode, IdempotencyRecord, Request, Response
from tasks import Future
from unawaited import unawaited_calls
from values import foreign
from wire import DONE, Frame, call

type Call[Result] = CoroutineType[Any, Any, Result]

COROUTINES = (
    *("store.insert", "store.get", "store.update", "store.delete", "charges.create"),
    *("environment.sleep", "env.sleep", "asyncio.sleep", "asyncio.wait", "asyncio.wait_for"),
)
"""The calls that do nothing without `await`."""

ERRORS: dict[str | None, type[Exception]] = {
    "STORE_UNAVAILABLE": contract.StoreUnavailable,
    "CARD_DECLINED": contract.CardDeclined,
    "CHARGE_UNAVAILABLE": contract.ChargeUnavailable,
    "CHARGE_TIMEOUT": contract.ChargeTimeout,
    "KEY_REUSED": contract.KeyReused,
    None: TypeError,
}
FIELDS = {"request_hash": "requestHash", "status": "status", "created_at": "createdAt", "response": "response"}


def refuse(value: object) -> NoReturn:
    advice = ". Convert it with dataclasses.asdict" if hasattr(type(value), "__dataclass_fields__") else ""
    raise TypeError(f"JSON cannot hold {foreign(value).description}{advice}")


# `json.dumps` and `json.loads` spend most of their time on the way to these two.
def json_of(value: object) -> str:
    return "".join(make_encoder({}, refuse, encode_basestring_ascii, None, ":", ",", False, False, False)(value, 0))


scan = make_scanner(JSONDecoder())  # pyright: ignore[reportArgumentType]


def quantity(value: object) -> object:
    """A frame would describe 3.0. JSON would turn NaN and infinity into null, and the verdict would speak of None."""
    if type(value) is not float:
        return value
    if value.is_integer():
        return int(value)
    return value if isfinite(value) else foreign(value)


def listed_response(response: object) -> object:
    if isinstance(response, Response):
        return (response.status, json_of(response.body))
    return None if response is None else foreign(response)


def listed_record(record: object) -> object:
    if not isinstance(record, IdempotencyRecord):
        return foreign(record)
    return (record.request_hash, record.status, quantity(record.created_at), listed_response(record.response))


def listed_row(row: object) -> object:
    if not isinstance(row, FailureMode):
        return foreign(row)
    return (row.fault, row.response, row.retry_response, row.charges, row.because)


def record_in(record: list[Any]) -> IdempotencyRecord:
    request_hash, status, created_at, response = record
    return IdempotencyRecord(
        request_hash, status, float(created_at), response and Response(response[0], scan(response[1], 0)[0])
    )


def charge_in(charge: list[Any]) -> Charge:
    return Charge(*charge)


def later(name: str, arguments: Frame, read: Callable[[Any], Any] | None = None) -> Call[Any]:
    """Notes the line now, because a task makes the call without any of the learner's frames."""
    return outcome(name, arguments, read, wire.current_line() if wire.watched else None)


async def outcome(name: str, arguments: Frame, read: Callable[[Any], Any] | None, line: int | None) -> Any:
    life: Driver = wire.life
    life.last_call = number = life.last_call + 1
    life.pending[number] = future = Future(life.loop)
    if line is not None:
        wire.calls.append(("line", line))
    wire.calls.append((name, number, *arguments))
    value = await future
    return value if read is None or value is None else read(value)


class IdempotencyStore(contract.IdempotencyStore):
    __slots__ = ()

    def insert(self, key: str, record: IdempotencyRecord, *, ttl_ms: float) -> Call[bool]:
        return later("insert", (key, listed_record(record), quantity(ttl_ms)))

    def get(self, key: str) -> Call[IdempotencyRecord | None]:
        return later("get", (key,), record_in)

    def update(self, key: str, *others: object, expected_created_at: float | None = None, **changes: Any) -> Call[bool]:
        if others:
            raise TypeError("update() takes its changes as keywords: update(key, status=…, response=…)")
        listed: list[object] = []
        for name, value in changes.items():
            if name not in FIELDS:
                raise TypeError(f"update() cannot change {name}. A record has only {', '.join(FIELDS)}")
            listed += (FIELDS[name], listed_response(value) if name == "response" else quantity(value))
        return later("update", (key, listed, quantity(expected_created_at)))

    def delete(self, key: str) -> Call[None]:
        return later("delete", (key,))


class ChargeApi(contract.ChargeApi):
    __slots__ = ()

    def create(
        self, *, amount: int, currency: str, card_token: str, idempotency_key: str | None = None
    ) -> Call[Charge]:
        return later("create", (quantity(amount), currency, card_token, idempotency_key), charge_in)


class Environment(contract.Environment):
    """Acts for whichever request is running, so a copy of it gives no power over another."""

    __slots__ = ()

    @property
    def store(self) -> IdempotencyStore:
        return wire.life.store

    @property
    def charges(self) -> ChargeApi:
        return wire.life.charges

    def hash(self, value: object) -> str:
        return wire.ask(("hash", json_of(value)))

    def now(self) -> float:
        return float(wire.life.epoch_ms + wire.life.now)

    async def sleep(self, milliseconds: float) -> None:
        await wire.life.sleep(milliseconds)


async def answer(handler: Callable[[Request, Environment], object], request: Request) -> None:
    response = handler(request, Environment())
    # As in JavaScript, a plain function may return the response itself.
    if type(response) is CoroutineType or isinstance(response, Awaitable):
        response = await response
    call(("respond", listed_response(response)))


class Driver(AsyncLife):
    __slots__ = ("charges", "last_call", "pending", "store")

    # Released programs may count on both: `sleep(0)` takes time, and a call that lasts as long as its timeout succeeds.
    YIELDS_MAX = 0
    WAIT_FOR_STARTS_A_TASK = True

    OFFERED = {"asyncio": small_asyncio}
    BUILTINS = {"hash": salted_hash.hash}

    def __init__(self) -> None:
        super().__init__()
        self.pending: dict[int, Future] = {}
        self.last_call = 0

    def on_describe(self) -> Frame:
        rows = self.namespace["failure_modes"]
        call(("described", self.namespace["schema"], [listed_row(row) for row in rows]))
        return DONE

    def on_request(self, headers: list[tuple[str, str]], body: list[tuple[str, Any]]) -> Frame:
        self.store, self.charges = IdempotencyStore(), ChargeApi()
        members: Any = dict(body)
        request = Request(dict(headers), members)
        self.handler = tasks.start(self.loop, answer(self.namespace["handle_payment"], request))
        return self.report()

    def on_resolved(self, number: int, value: object) -> Frame:
        self.pending.pop(number)._settle(value)
        return self.report()

    def on_rejected(self, number: int, code: str | None, message: str) -> Frame:
        self.pending.pop(number)._settle(None, ERRORS[code](message))
        return self.report()

    def remarks(self, source: str) -> list[tuple[str, int]]:
        return unawaited_calls(source, COROUTINES)

    def report(self) -> Frame:
        self.loop.run()
        handler = self.handler
        if handler is None or (error := handler._error) is None:
            return self.review()
        # Retrieving it first spares the review from describing it too.
        handler._retrieve()
        self.review()
        if type(error) is NotImplementedError:
            call(("unwritten",))
        return failed(error)

    def end(self) -> None:
        super().end()
        self.pending.clear()
