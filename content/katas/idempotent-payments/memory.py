from idempotent_payments import Environment, FailureMode, Request, Response


async def handle_payment(
    request: Request, environment: Environment
) -> Response:
    key = request.headers.get("idempotency-key")

    raise NotImplementedError


schema = ""

failure_modes: list[FailureMode] = []
