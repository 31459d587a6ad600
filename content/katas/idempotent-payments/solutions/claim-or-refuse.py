# A duplicate in flight is refused; a transient failure releases the key; what a crash left behind is taken over.
from idempotent_payments import (
    CardDeclined,
    ChargeApi,
    ChargeError,
    ChargeTimeout,
    ChargeUnavailable,
    Environment,
    FailureMode,
    IdempotencyRecord,
    IdempotencyStore,
    Request,
    Response,
    StoreUnavailable,
)

DAY_MS = 86_400_000
STALE_MS = 120_000


async def handle_payment(request: Request, environment: Environment) -> Response:
    store, now = environment.store, environment.now
    key = request.headers.get("idempotency-key")
    if not key:
        return refusal(400, "Idempotency-Key is missing")
    record = IdempotencyRecord(environment.hash(request.body), "in_progress", now())
    try:
        if not await store.insert(key, record, ttl_ms=DAY_MS):
            found = await store.get(key)
            if found is None:
                return refusal(409, "Try again")
            if found.request_hash != record.request_hash:
                return refusal(422, "Key reused")
            if found.response is not None:
                return found.response
            # The answer may be late, so the claim's age counts only up to a time before the get.
            taken = record.created_at - found.created_at > STALE_MS and await store.update(
                key, created_at=record.created_at, expected_created_at=found.created_at
            )
            if not taken:
                return refusal(409, "In progress")
    except StoreUnavailable:
        return refusal(503, "The store is unavailable, try again")
    response = await charge(request, key, environment.charges)
    await settle(store, key, record, response)
    return response


async def charge(request: Request, key: str, charges: ChargeApi) -> Response:
    try:
        paid = await charges.create(**request.body, idempotency_key=key)
    except CardDeclined:
        return refusal(402, "Card declined")
    except ChargeTimeout:
        return refusal(504, "CHARGE_TIMEOUT")
    except ChargeError as error:
        return refusal(503, "CHARGE_UNAVAILABLE" if isinstance(error, ChargeUnavailable) else "KEY_REUSED")
    return Response(201, {"id": paid.id, "amount": paid.amount, "currency": paid.currency})


async def settle(store: IdempotencyStore, key: str, record: IdempotencyRecord, response: Response) -> None:
    try:
        if response.status >= 500:
            await store.delete(key)
        else:
            await store.update(key, status="completed", response=response, expected_created_at=record.created_at)
    except StoreUnavailable:
        pass


def refusal(status: int, error: str) -> Response:
    return Response(status, {"error": error})


schema = """
  CREATE TABLE idempotency_keys (
    idempotency_key text PRIMARY KEY,
    request_hash    text NOT NULL,
    status          text NOT NULL CHECK (status IN ('in_progress', 'completed')),
    response        jsonb,
    created_at      timestamptz NOT NULL DEFAULT now()
  );
"""

failure_modes = [
    FailureMode("response-lost-to-client", None, 201, 1, "The stored answer is replayed."),
    FailureMode("crash-after-charge", None, 409, 1, "The claim stays until it is stale."),
    FailureMode("charge-timed-out-but-applied", 504, 201, 1, "The retry uses the same downstream key."),
    FailureMode("store-unavailable-on-first-call", 503, 201, 1, "Nothing is charged without a claim."),
    FailureMode("store-unavailable-after-charge", 201, 409, 1, "The claim still keeps the key."),
]
