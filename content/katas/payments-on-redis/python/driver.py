"""Connects the contract to the shared frames."""

from typing import Any

import payments_on_redis as contract
from remote import RemoteLife
from remote_calls import Call, later
from remote_values import Values

OPTIONS = {name: name.upper() for name in ("nx", "xx", "ifeq", "px", "keepttl", "get")}


class Redis(contract.Redis):
    def set(self, key: str, value: str, **options: Any) -> Call[Any]:
        if not options.keys() <= OPTIONS.keys():
            # The stub raises Python's own TypeError.
            contract.Redis.set(self, key, value, **options).close()
        given = {OPTIONS[name]: option for name, option in options.items() if option is not None}
        return later("redis", "set", (key, value, given), None if options.get("get") else lambda reply: reply and True)


class Driver(RemoteLife):
    VALUES = Values(contract, spelling={"delete": "del", "ifeq": "IFEQ"})
    ERRORS = {
        "UNAVAILABLE": contract.Unavailable,
        "OOM": contract.OutOfMemory,
        "CARD_DECLINED": contract.CardDeclined,
        "CHARGE_UNAVAILABLE": contract.ChargeUnavailable,
        "CHARGE_TIMEOUT": contract.ChargeTimeout,
        "KEY_REUSED": contract.KeyReused,
    }
    OWN = (Redis,)
