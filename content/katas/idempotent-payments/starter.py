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

# How long a key lives.
TTL_MS = 24 * 60 * 60 * 1000


async def handle_payment(
    request: Request, environment: Environment
) -> Response:
    """Handles one POST /payments, in under 30 lines."""
    store, charges = environment.store, environment.charges
    key = request.headers.get("idempotency-key")

    raise NotImplementedError


def refusal(status: int, error: str) -> Response:
    return Response(status, {"error": error})


# A CREATE TABLE statement with the columns key, request_hash, status,
# response and created_at.
schema = """

"""

# What your handler does under at least four different faults.
failure_modes: list[FailureMode] = [
    # FailureMode(
    #     fault="response-lost-to-client",
    #     response=None,
    #     retry_response=201,
    #     charges=1,
    #     because="…",
    # ),
]
