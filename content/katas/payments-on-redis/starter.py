import json

from payments_on_redis import (
    CardDeclined,
    ChargeError,
    Environment,
    RedisError,
    Request,
    Response,
)

# How long a key lives.
TTL_MS = 24 * 60 * 60 * 1000


async def handle_payment(
    request: Request, environment: Environment
) -> Response:
    """Handles one POST /payments."""
    redis, charges = environment.redis, environment.charges
    key = request.headers.get("idempotency-key")

    return refusal(503, "not written yet")


def refusal(status: int, error: str) -> Response:
    return Response(status, {"error": error})
