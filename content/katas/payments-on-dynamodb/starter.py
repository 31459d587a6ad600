import json

from payments_on_dynamodb import (
    Attr,
    CardDeclined,
    ChargeError,
    ConditionalCheckFailed,
    Environment,
    Item,
    Request,
    Response,
    TableError,
)

# How long a key lives.
TTL_MS = 24 * 60 * 60 * 1000


async def handle_payment(
    request: Request, environment: Environment
) -> Response:
    """Handles one POST /payments."""
    table, charges = environment.table, environment.charges
    key = request.headers.get("idempotency-key")

    return refusal(503, "not written yet")


def refusal(status: int, error: str) -> Response:
    return Response(status, {"error": error})
