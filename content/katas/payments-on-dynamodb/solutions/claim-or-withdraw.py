# One put claims the key or returns its item. It withdraws an uncertain claim, releases, and never takes over.
import json
from contextlib import suppress

from payments_on_dynamodb import (
    Attr,
    CardDeclined,
    ChargeApi,
    ChargeError,
    Condition,
    ConditionalCheckFailed,
    Environment,
    Item,
    Request,
    Response,
    Table,
    TableError,
)

# A day, and a minute for the claim to reach the table.
LIFE_SECONDS = 86_400 + 60


async def handle_payment(request: Request, environment: Environment) -> Response:
    table = environment.table
    key = request.headers.get("idempotency-key")
    if not key:
        return refusal(400, "Idempotency-Key is missing")
    seconds = environment.now() // 1000
    fingerprint = environment.hash(request.body)
    owner = environment.uuid()
    claim = {"pk": key, "fingerprint": fingerprint, "owner": owner, "expiresAt": seconds + LIFE_SECONDS}
    mine = Attr("owner").eq(owner)

    try:
        await table.put_item(claim, condition=Attr("pk").not_exists() | Attr("expiresAt").lte(seconds))
    except ConditionalCheckFailed as failed:
        # A put that arrives twice finds its own item.
        if failed.item and failed.item["owner"] != owner:
            return answer_from(failed.item, fingerprint)
    except TableError:
        await release(table, key, mine)  # The claim may have been written.
        return refusal(503, "The table is unavailable")

    response = await charge(environment.charges, key, request)
    if response.status >= 500:
        await release(table, key, mine)
    else:
        completed = claim | {"status": response.status, "body": json.dumps(response.body)}
        with suppress(TableError):
            await table.put_item(completed, condition=mine)
    return response


async def release(table: Table, key: str, mine: Condition) -> None:
    with suppress(TableError):
        await table.delete_item(key, condition=mine)


def answer_from(item: Item, fingerprint: str) -> Response:
    if item["fingerprint"] != fingerprint:
        return refusal(422, "The key was used with another body")
    if "status" not in item:
        return refusal(409, "The payment is in progress")
    return Response(item["status"], json.loads(item["body"]))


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
