# A duplicate polls under asyncio.wait_for; the charge and its record are one shielded task.
import asyncio
from contextlib import suppress

from idempotent_payments import (
    CardDeclined,
    ChargeError,
    Environment,
    FailureMode,
    IdempotencyRecord,
    Request,
    Response,
    StoreUnavailable,
)

TTL_MS = 86_400_000
PATIENCE_SECONDS = 100


async def handle_payment(request: Request, environment: Environment) -> Response:
    key = request.headers.get("idempotency-key", "")
    if key == "":
        return Response(400)
    fingerprint = environment.hash(request.body)
    claim = IdempotencyRecord(request_hash=fingerprint, status="in_progress", created_at=environment.now())
    try:
        if await environment.store.insert(key, claim, ttl_ms=TTL_MS):
            paying = asyncio.create_task(pay(key, request, environment))
            return await asyncio.shield(paying)
        return await asyncio.wait_for(first_answer(key, fingerprint, environment), PATIENCE_SECONDS)
    except asyncio.TimeoutError:
        return Response(409)
    except StoreUnavailable:
        return Response(503)


async def first_answer(key: str, fingerprint: str, environment: Environment) -> Response:
    pause = 0.1
    while record := await environment.store.get(key):
        if record.request_hash != fingerprint:
            return Response(422)
        if record.response:
            return record.response
        await asyncio.sleep(pause)
        pause = min(2 * pause, 10)
    return Response(409)


async def pay(key: str, request: Request, environment: Environment) -> Response:
    try:
        charge = await environment.charges.create(**request.body, idempotency_key=f"pay:{key}")
        response = Response(200, {"id": charge.id})
    except CardDeclined:
        response = Response(402)
    except ChargeError:
        response = Response(502)
    with suppress(StoreUnavailable):
        await environment.store.update(key, status="completed", response=response)
    return response


schema = """
CREATE TABLE payment_keys (
    key         TEXT PRIMARY KEY,
    fingerprint TEXT NOT NULL,
    status      TEXT NOT NULL,
    response    JSONB,
    created_at  TIMESTAMPTZ NOT NULL
);
"""

failure_modes = [
    FailureMode("duplicate-while-in-flight", 200, 200, 1, "The duplicate waits for the first answer."),
    FailureMode("charge-unavailable", 502, 502, 0, "The failure is stored."),
    FailureMode("crash-after-charge", None, None, 1, "The retry waits in vain, and never charges."),
    FailureMode("response-lost-to-client", None, 200, 1, "The record has the answer."),
]
