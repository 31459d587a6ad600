# The claim is an async context manager, which stores every answer on the way out. A refusal is an exception.
from dataclasses import asdict, dataclass

import idempotent_payments as api


class Answered(Exception):
    def __init__(self, response):
        self.response = response


@dataclass
class Claim:
    environment: api.Environment
    key: str
    request_hash: str
    response: api.Response | None = None

    async def __aenter__(self):
        store = self.environment.store
        record = api.IdempotencyRecord(self.request_hash, "in_progress", self.environment.now())
        if await store.insert(self.key, record, ttl_ms=24 * 60 * 60 * 1000):
            return self
        match await store.get(self.key):
            case api.IdempotencyRecord(request_hash=other) if other != self.request_hash:
                raise Answered(api.Response(422, "The key belongs to another request"))
            case api.IdempotencyRecord(status="completed", response=response):
                raise Answered(response)
            case _:
                raise Answered(api.Response(409, "In progress"))

    async def __aexit__(self, kind, error, traceback):
        if error is None:
            await self.environment.store.update(self.key, status="completed", response=self.response)


STATUSES = {api.CardDeclined: 402, api.ChargeTimeout: 504}


async def handle_payment(request, environment):
    if not (key := request.headers.get("idempotency-key")):
        return api.Response(400, "An Idempotency-Key is needed")
    try:
        async with Claim(environment, key, environment.hash(request.body)) as claim:
            try:
                claim.response = api.Response(201, asdict(await environment.charges.create(**request.body)))
            except api.ChargeError as error:
                claim.response = api.Response(STATUSES.get(type(error), 502), type(error).__name__)
        return claim.response
    except Answered as answered:
        return answered.response
    except api.StoreUnavailable:
        return api.Response(503, "Try again later")


schema = """
create table claims (
  key varchar(255) primary key,
  body_hash char(64) not null,
  state text not null,
  response jsonb,
  created_at bigint not null
)
"""

failure_modes = [
    api.FailureMode("charge-declined", 402, 402, 0, "It is stored like a success."),
    api.FailureMode("charge-timed-out-but-applied", 504, 504, 1, "It is stored, so nobody charges again."),
    api.FailureMode("crash-before-charge", None, 409, 0, "A killed server never leaves its with block."),
    api.FailureMode("key-reused-with-another-body", 201, 422, 1, "The hashes differ."),
]
