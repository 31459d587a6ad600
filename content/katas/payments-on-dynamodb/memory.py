from payments_on_dynamodb import Environment, Request, Response


async def handle_payment(
    request: Request, environment: Environment
) -> Response:
    return Response(503)
