"""Payments on Redis: what you define, and what your handler gets."""

from dataclasses import dataclass
from typing import Any, TypedDict

# include: payments/request

class RedisError(Exception):
    """The base of the two errors that Redis raises."""

class Unavailable(RedisError):
    """Any call may raise this. A write has then taken effect already or never
    will. That is this kata's simplification: it may still reach real Redis
    afterwards.
    """

class OutOfMemory(RedisError):
    """Only `set` raises this: memory is full, and nothing changed."""

class Redis:
    """One Redis 8.4 primary, which evicts nothing. Its client follows
    redis.asyncio, with `decode_responses`: keys and values are `str`.

    Unlike this one, the real client sends a write again by itself if it loses
    the connection, so there your own write can fail your condition.

    Every call is atomic. Calls in flight keep no order, as with a pool of
    connections: a later one may take effect first.

    A failover may silently undo the writes of the last second, even
    acknowledged ones: values, deletions and times to live. It happens at most
    once per payment.
    """

    async def set(
        self,
        key: str,
        value: str,
        *,
        nx: bool = False,
        xx: bool = False,
        ifeq: str | None = None,
        px: int | None = None,
        keepttl: bool = False,
        get: bool = False,
    ) -> Any:
        """Returns True, or None if the condition did not hold. With `get`, it
        returns the old value or None instead, whether or not it set the key.

        Give at most one condition:
        - `nx`: the key is missing;
        - `xx`: the key exists;
        - `ifeq`: the key exists and has exactly this value.

        Give at most one of these. With neither, the key never expires:
        - `px`: the key is gone after this many whole milliseconds, at least 1;
        - `keepttl`: the key keeps its time to live, if it has one.
        """

    async def get(self, key: str) -> str | None: ...
    async def delete(self, key: str) -> int:
        """Returns how many keys it deleted: 0 or 1."""

    async def delex(self, key: str, *, ifeq: str) -> int:
        """Like `delete`, but only if the key has exactly this value."""

    async def pexpire(self, key: str, milliseconds: int) -> int:
        """Sets the time to live. Zero or less deletes the key. Returns 1, or 0
        if the key is missing.
        """

    async def pttl(self, key: str) -> int:
        """The milliseconds left. -1 if the key never expires, and -2 if it is
        missing.
        """

# include: payments/charges

class Environment:
    @property
    def redis(self) -> Redis: ...
    # include: payments/environment

# What you define

async def handle_payment(
    request: Request, environment: Environment
) -> Response: ...

__all__ = [
    "Body",
    "CardDeclined",
    "Charge",
    "ChargeApi",
    "ChargeError",
    "ChargeTimeout",
    "ChargeUnavailable",
    "Environment",
    "KeyReused",
    "OutOfMemory",
    "Redis",
    "RedisError",
    "Request",
    "Response",
    "Unavailable",
]

"""A call does nothing until you await it or give it to a task. `asyncio` runs
in virtual time and counts in seconds. It has tasks, futures, sleep, gather,
wait, wait_for, timeout, shield, TaskGroup, Event, Queue and Lock, which reach
only one request's own tasks. Cancelling a call, as `wait_for` does, only stops
you waiting: it may still take effect. A slow call has not failed, so a timeout
of your own must leave each call more than its 30 seconds. A killed handler's
tasks stop too, and no `except`, `finally` or `__aexit__` runs.

Import these names from `payments_on_redis`. The only other modules are abc,
bisect, collections, contextlib, copy, dataclasses, datetime, enum, functools,
graphlib, hashlib, heapq, http, itertools, json, logging, math, operator,
random, re, string, sys, textwrap, types and typing. `datetime` has no clock,
and `sys` little more than stdout and stderr. To debug, print or log.
"""
