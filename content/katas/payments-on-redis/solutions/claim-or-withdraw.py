# One SET claims the key or reads it. It withdraws an uncertain claim, releases, and never takes over.
import json
from contextlib import suppress

from payments_on_redis import CardDeclined, ChargeApi, ChargeError, Environment, Redis, RedisError, Request, Response

DAY_MS = 86_400_000


async def handle_payment(request: Request, environment: Environment) -> Response:
    redis = environment.redis
    key = request.headers.get("idempotency-key")
    if not key:
        return refusal(400, "Idempotency-Key is missing")
    fingerprint = environment.hash(request.body)
    # The owner makes the value unique, so ifeq never matches another request's claim.
    claim = json.dumps({"fingerprint": fingerprint, "owner": environment.uuid()})

    try:
        found = await redis.set(key, claim, nx=True, get=True, px=DAY_MS)
    except RedisError:
        await release(redis, key, claim)  # The claim may have been written.
        return refusal(503, "Redis is unavailable")
    # redis.asyncio may resend the write, which then finds its own claim.
    if found is not None and found != claim:
        return answer_from(json.loads(found), fingerprint)

    response = await charge(environment.charges, key, request)
    if response.status >= 500:
        await release(redis, key, claim)
    else:
        completed = json.dumps({"fingerprint": fingerprint, "status": response.status, "body": response.body})
        with suppress(RedisError):
            await redis.set(key, completed, ifeq=claim, keepttl=True)
    return response


async def release(redis: Redis, key: str, claim: str) -> None:
    with suppress(RedisError):
        await redis.delex(key, ifeq=claim)


def answer_from(entry: dict, fingerprint: str) -> Response:
    if entry["fingerprint"] != fingerprint:
        return refusal(422, "The key was used with another body")
    if "status" not in entry:
        return refusal(409, "The payment is in progress")
    return Response(entry["status"], entry["body"])


async def charge(charges: ChargeApi, key: str, request: Request) -> Response:
    try:
        paid = await charges.create(**request.body, idempotency_key=key)
    except CardDeclined:
        return refusal(402, "The card was declined")
    except ChargeError:
        return refusal(502, "The charge failed")
    return Response(201, {"id": paid.id})


def refusal(status: int, error: str) -> Response:
    return Response(status, {"error": error})
