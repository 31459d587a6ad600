"""Payments on DynamoDB: what you define, and what your handler gets."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, NoReturn, TypeAlias, TypedDict

# include: payments/request

AttributeValue: TypeAlias = str | int | float | bool
"""Store anything else, None included, as JSON in a string. A number is only as
exact as a float, and a whole one comes back as an int.
"""

Item: TypeAlias = dict[str, Any]
"""Each value is an `AttributeValue`. "pk" is the table's key: any str of 1 to
2,048 bytes.
"""

@dataclass(frozen=True, slots=True)
class Condition:
    """A condition expression. Make one with `Attr`, and combine them with `&`,
    `|` and `~`:

        Attr("pk").not_exists() | Attr("version").lt(3)
    """

    _members: dict[str, object]

    def __and__(self, other: Condition) -> Condition:
        return Condition({"and": [self, other]})

    def __or__(self, other: Condition) -> Condition:
        return Condition({"or": [self, other]})

    def __invert__(self) -> Condition:
        return Condition({"not": self})

    def __bool__(self) -> NoReturn:
        """Only the table can tell whether a condition holds, so `and`, `or`,
        `not` and `if` raise a `TypeError`.
        """

@dataclass(frozen=True, slots=True)
class Attr:
    """An attribute in a condition. If it is missing or has another type, `ne`
    holds and every other comparison fails.
    """

    name: str

    def exists(self) -> Condition:
        return Condition({"attributeExists": self.name})

    def not_exists(self) -> Condition:
        return Condition({"attributeNotExists": self.name})

    def eq(self, value: AttributeValue) -> Condition:
        return self._is("=", value)

    def ne(self, value: AttributeValue) -> Condition:
        return self._is("<>", value)

    def lt(self, value: AttributeValue) -> Condition:
        return self._is("<", value)

    def lte(self, value: AttributeValue) -> Condition:
        return self._is("<=", value)

    def gt(self, value: AttributeValue) -> Condition:
        return self._is(">", value)

    def gte(self, value: AttributeValue) -> Condition:
        return self._is(">=", value)

    def _is(self, sign: str, value: AttributeValue) -> Condition:
        return Condition({"attribute": self.name, "is": sign, "value": value})

class TableError(Exception):
    """The base of the three errors that the table raises."""

class ConditionalCheckFailed(TableError):
    """The condition did not hold, and this attempt changed nothing."""

    item: Item | None
    """The current item, if there is one. Real DynamoDB sends it only on
    request.
    """

class Throttled(TableError):
    """The table is overloaded, and nothing changed."""

class TableTimeout(TableError):
    """No answer came. A write has taken effect already or never will. That is
    this kata's simplification: it may still reach real DynamoDB afterwards.

    Not a `TimeoutError`.
    """

class Table:
    """Follows boto3's Table, but with plainer arguments and results.

    The table's time to live is the attribute `expiresAt`, in seconds since the
    epoch. An item is deleted up to 48 hours after that time. Until then, reads
    and conditions still see it. Without a number there, it stays for ever.
    Real DynamoDB also ignores a time over five years ago; this table does not.

    If the SDK hears nothing, it may send a write again by itself. You get
    only the last attempt's answer, so your own write can fail your condition.

    Calls in flight keep no order: a later one may take effect first.
    """

    async def get_item(
        self, pk: str, *, consistent_read: bool = False
    ) -> Item | None:
        """Without `consistent_read`, it may miss the last 2 seconds' writes."""

    async def put_item(
        self, item: Item, *, condition: Condition | None = None
    ) -> None:
        """Creates the item, or replaces all of it."""

    async def update_item(
        self,
        pk: str,
        *,
        set: dict[str, Any] | None = None,
        remove: Sequence[str] = (),
        condition: Condition | None = None,
    ) -> Item:
        """Sets and removes attributes other than "pk", and returns the new
        item. If the item is missing and the condition holds, it creates one
        with only these attributes.
        """

    async def delete_item(
        self, pk: str, *, condition: Condition | None = None
    ) -> None:
        """A missing item is no error, unless the condition needs one."""

# include: payments/charges

class Environment:
    @property
    def table(self) -> Table: ...
    # include: payments/environment

# What you define

async def handle_payment(
    request: Request, environment: Environment
) -> Response: ...

__all__ = [
    "Attr",
    "AttributeValue",
    "Body",
    "CardDeclined",
    "Charge",
    "ChargeApi",
    "ChargeError",
    "ChargeTimeout",
    "ChargeUnavailable",
    "Condition",
    "ConditionalCheckFailed",
    "Environment",
    "Item",
    "KeyReused",
    "Request",
    "Response",
    "Table",
    "TableError",
    "TableTimeout",
    "Throttled",
]

"""A call does nothing until you await it or give it to a task. `asyncio` runs
in virtual time and counts in seconds. It has tasks, futures, sleep, gather,
wait, wait_for, timeout, shield, TaskGroup, Event, Queue and Lock, which reach
only one request's own tasks. Cancelling a call, as `wait_for` does, only stops
you waiting: it may still take effect. A slow call has not failed, so a timeout
of your own must leave each call more than its 30 seconds. A killed handler's
tasks stop too, and no `except`, `finally` or `__aexit__` runs.

Import these names from `payments_on_dynamodb`. The only other modules are abc,
bisect, collections, contextlib, copy, dataclasses, datetime, enum, functools,
graphlib, hashlib, heapq, http, itertools, json, logging, math, operator,
random, re, string, sys, textwrap, types and typing. `datetime` has no clock,
and `sys` little more than stdout and stderr. To debug, print or log.
"""
