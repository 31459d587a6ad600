"""Connects the contract to the shared frames."""

from collections.abc import Sequence
from typing import Any, NoReturn

import payments_on_dynamodb as contract
from missing import lacking
from remote import RemoteLife
from remote_calls import Call, later
from remote_values import Values


def refuse_truth(self: contract.Condition) -> NoReturn:
    # The verdict names this mistake even if the program catches the error.
    raise lacking(TypeError, "A condition is neither true nor false. Write &, | and ~ instead of and, or and not")


contract.Condition.__bool__ = refuse_truth


class Table(contract.Table):
    def update_item(
        self, pk: str, *, set: object = None, remove: Sequence[str] = (), condition: object = None
    ) -> Call[Any]:
        changes = {"set": {} if set is None else set, "remove": remove}
        return later("table", "updateItem", (pk, changes, {} if condition is None else {"condition": condition}))


class Driver(RemoteLife):
    VALUES = Values(contract, writers={contract.Condition: lambda condition: condition._members})
    ERRORS = {
        "ConditionalCheckFailedException": contract.ConditionalCheckFailed,
        "ThrottlingException": contract.Throttled,
        "TimeoutError": contract.TableTimeout,
        "CARD_DECLINED": contract.CardDeclined,
        "CHARGE_UNAVAILABLE": contract.ChargeUnavailable,
        "CHARGE_TIMEOUT": contract.ChargeTimeout,
        "KEY_REUSED": contract.KeyReused,
    }
    OWN = (Table,)
