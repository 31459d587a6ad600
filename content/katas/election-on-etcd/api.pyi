"""Leader election on etcd: what you define, and what the judge passes to each
node. Nodes share nothing but etcd, and time is virtual.

A node may crash at any await, and restart with the same id and no memory. No
`except` or `finally` runs then. It may be cut off from etcd. It may be paused:
none of its code runs, and what arrives meanwhile comes in order when it
resumes. So an answer may come before an overdue timer or timeout.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Literal, Self, TypeAlias

class EtcdError(Exception):
    """The base of the three errors that etcd raises."""

class Unavailable(EtcdError):
    """Any call may raise this. It has then either taken effect already, or
    never will: you cannot tell which. That is this kata's simplification: real
    etcd may still apply it afterwards.
    """

class LeaseNotFound(EtcdError):
    """The lease has ended."""

class Compacted(EtcdError):
    """etcd has dropped the events that a watch asked for."""

    compact_revision: int
    """Where its history begins."""

LeaseId: TypeAlias = str
"""64 bits, as a string of digits. "0" means no lease."""

@dataclass(slots=True)
class Lease:
    id: LeaseId
    ttl: int
    """In seconds."""

@dataclass(slots=True)
class KeyValue:
    key: str
    value: str
    create_revision: int
    """The revision that created it. Created anew, it gets a greater one."""
    mod_revision: int
    """The revision of its last put."""
    version: int
    """1 for a new key, and one more with each put."""
    lease: LeaseId

@dataclass(slots=True)
class Response:
    """The answer to a get, a put or a delete."""

    revision: int = 0
    """0 within a transaction."""
    kvs: list[KeyValue] = field(default_factory=list)
    """What a get found, by name."""
    deleted: int = 0
    """How many keys a delete removed."""

@dataclass(slots=True)
class Compare:
    """As in `Compare(key, "create_revision", "=", 0)`.

    A missing key has revisions and a version of 0, and the lease "0". Any
    comparison of its value fails, even "!=".
    """

    key: str
    target: Literal[
        "create_revision", "mod_revision", "version", "lease", "value"
    ]
    result: Literal["=", "!=", "<", ">"]
    """For a lease or a value, only "=" or "!="."""
    value: int | str

@dataclass(slots=True)
class Put:
    key: str
    value: str
    lease: LeaseId | None = None

@dataclass(slots=True)
class Get:
    key: str
    prefix: bool = False

@dataclass(slots=True)
class Delete:
    key: str

Operation: TypeAlias = Put | Get | Delete

@dataclass(slots=True)
class TxnResponse:
    revision: int
    succeeded: bool
    """Whether every comparison held."""
    responses: list[Response]
    """One per operation that etcd carried out."""

@dataclass(slots=True)
class WatchEvent:
    type: Literal["PUT", "DELETE"]
    kv: KeyValue
    """A DELETE sets only `key` and `mod_revision`, the revision that did it."""

@dataclass(slots=True)
class WatchResponse:
    """The events of one or more revisions."""

    revision: int
    events: list[WatchEvent]

class Watch:
    """Read it with `async for` or `await anext(watch)`. Events come in order
    and never twice, and those of one revision together.

    A watch that breaks raises once, and is then over: `Compacted`, or
    `Unavailable` if the connection broke up to 3 s ago. You may then have
    missed events.
    """

    def __aiter__(self) -> Self: ...
    async def __anext__(self) -> WatchResponse: ...
    def cancel(self) -> None:
        """Ends the watch, and any `async for` over it."""

    def __enter__(self) -> Self: ...
    def __exit__(self, *exception: object) -> None:
        """Cancels it."""

class Etcd:
    """A call takes up to 40 ms, but with faults its answer or error may take
    8 s. A slow request may take effect seconds after you sent it, but always
    before its answer or error. Calls in flight keep no order, even without
    faults: a later one may take effect first, or be answered first. A watch's
    events may come before or after any answer. Reads are linearizable.

    `revision` counts the changes to the whole store, up to and including this
    call. Other users of the store raise it too, and etcd may drop (compact) its
    history at any time.
    """

    async def lease_grant(self, ttl: int) -> Lease:
        """A new lease of at least `ttl` seconds: etcd grants no less than 2.
        The lease ends once no keep-alive has reached etcd for that long, or up
        to 1 s later. etcd then deletes its keys, in one revision. A put doesn't
        renew it. In a real cluster a lease can last longer, because etcd renews
        all leases when its own leader changes.
        """

    async def lease_keep_alive(self, lease: LeaseId) -> Lease:
        """Renews the lease once. A `ttl` of 0 means that it has ended."""

    async def lease_revoke(self, lease: LeaseId) -> None:
        """Ends the lease and deletes its keys at once. Raises `LeaseNotFound`
        if it has ended already.
        """

    async def get(self, key: str, *, prefix: bool = False) -> Response:
        """With `prefix`, it finds every key that begins with `key`."""

    async def put(
        self, key: str, value: str, *, lease: LeaseId | None = None
    ) -> Response:
        """Raises `LeaseNotFound` if the lease has ended. A put without a lease
        takes the key off the lease that it had.
        """

    async def delete(self, key: str) -> Response: ...
    async def txn(
        self,
        *,
        compare: Sequence[Compare],
        success: Sequence[Operation] = (),
        failure: Sequence[Operation] = (),
    ) -> TxnResponse:
        """One atomic call. If every comparison holds, etcd carries out
        `success`, and otherwise `failure`. Each operation sees those before it.
        All changes share one new revision; without a change there is none. If a
        put's lease has ended, nothing changes, and it raises `LeaseNotFound`.
        """

    def watch(
        self, key: str, *, prefix: bool = False, start_revision: int = 0
    ) -> Watch:
        """Opens a watch at once, without `await`. It reports every change from
        `start_revision` on, even those before this call. Without one, it begins
        whenever the request reaches etcd.
        """

Timer: TypeAlias = int
"""A timer's id. Ids start at 1, so `if timer:` is a safe check."""

class Environment:
    """Everything a node can access, from `__init__` until it crashes."""

    @property
    def id(self) -> str:
        """This node's id. A restart keeps it."""

    @property
    def election(self) -> str:
        """The election's name, such as "jobs". You may use the key "jobs" and
        keys that begin with "jobs/". Others, such as "jobs-2/x", are a
        neighbour's.
        """

    @property
    def ttl(self) -> int:
        """The TTL to ask for, in seconds. At least 2."""

    @property
    def etcd(self) -> Etcd: ...
    # include: election/environment

class Candidate:
    """You define this class."""

    def __init__(self, environment: Environment) -> None: ...
    async def start(self) -> None:
        """Called once. Campaigns until `stop`, through any fault. It may return
        at once or never, and `stop` may cancel it.
        """

    async def stop(self) -> None:
        """Called at most once, at any time after `start`. Steps down, then lets
        go of the key, and returns within 10 s, or 20 s if etcd is out of reach.
        Afterwards the node makes no request and never leads. A key that it
        could not let go of runs out with its lease.
        """

__all__ = [
    "Compacted",
    "Compare",
    "Delete",
    "Environment",
    "Etcd",
    "EtcdError",
    "Get",
    "KeyValue",
    "Lease",
    "LeaseId",
    "LeaseNotFound",
    "Operation",
    "Put",
    "Response",
    "Timer",
    "TxnResponse",
    "Unavailable",
    "Watch",
    "WatchEvent",
    "WatchResponse",
]

"""A call does nothing until you await it or give it to a task. Cancelling it
only stops you waiting: it may still take effect.

# include: election/concurrency

These calls are misuses, which end the job even inside a `try`:
- an argument of the wrong type, such as an int or None as a lease to revoke;
- a TTL that is not a whole number of seconds from 1 to 600;
- a revision or version that is not a whole number of at least 0;
- an empty key, a key over 256 characters or a value over 1,024;
- more than 16 entries in `compare`, `success` or `failure`;
- a branch that puts a key twice, or both puts and deletes it;
- a token that is not a number, or NaN as a delay.

Bytes, and a number that is not finite, raise an error before anything is sent.
A token must be below 2**53.

Import these names from `election_on_etcd`. The only other modules are abc,
bisect, collections, contextlib, copy, dataclasses, datetime, enum, functools,
graphlib, hashlib, heapq, http, itertools, json, logging, math, operator,
random, re, string, sys, textwrap, types and typing. `datetime` has no clock,
and `sys` little more than stdout and stderr. To debug, print or log.
"""
