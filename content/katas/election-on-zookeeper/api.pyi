"""Leader election on ZooKeeper: what you define, and what the judge passes to
each node. Nodes share nothing but ZooKeeper, which keeps a tree of small
entries called znodes. Time is virtual, and T is `session_timeout`.

At any await, a node may be:
- killed. No `except` or `finally` runs then. A restart has the same `id` and no
  memory, and the old session lives on until it expires;
- paused. Nothing of it runs, not even its client's pings;
- cut off from ZooKeeper, in one direction or both.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal, TypeAlias

class ZooKeeperError(Exception):
    """The base of all errors that a client raises."""

class ConnectionLoss(ZooKeeperError):
    """A write has either taken effect already or never will, and you cannot
    tell which. That is this kata's simplification: real ZooKeeper may still
    apply it afterwards. Every call soon fails like this while the client is not
    CONNECTED, also before the first CONNECTED.
    """

class SessionExpiredError(ZooKeeperError):
    """Every call raises this after EXPIRED or `close`."""

class NoNodeError(ZooKeeperError):
    """The znode, or the parent of a new one, is missing."""

class NodeExistsError(ZooKeeperError):
    """The znode to create exists already."""

class NotEmptyError(ZooKeeperError):
    """The znode to delete has children."""

class BadVersionError(ZooKeeperError):
    """The znode to delete has another version."""

class NoChildrenForEphemeralsError(ZooKeeperError):
    """The parent of the znode to create is ephemeral."""

State: TypeAlias = Literal["CONNECTED", "DISCONNECTED", "EXPIRED"]
"""CONNECTED: the session has begun, or has survived a lost connection. The
client then sets its watches again, and those that would have fired meanwhile
fire now. Only a missing znode that came and went again goes unnoticed.

DISCONNECTED: calls under way raise `ConnectionLoss`, and the client tries to
reconnect by itself. You hear this at the latest 2/3 T after the client sent the
last call or ping that was answered. So the session has at least T/4 left,
unless this node was paused. If those 2/3 T ran out during a pause, you hear it
before any answer, event or timer.

EXPIRED: the session is gone, with its ephemeral znodes and its watches. You
hear this only once the client reaches ZooKeeper again. Calls raise
`SessionExpiredError`, and only a new `connect` helps. Unlike this client,
recent Java clients also end the session by themselves after a long silence.
"""

@dataclass(slots=True)
class Stat:
    czxid: int
    """The number of the transaction that created the znode. Every later
    transaction, anywhere in ZooKeeper, has a greater one.
    """
    mzxid: int
    """The transaction that last wrote its data."""
    version: int
    """How often its data has changed."""
    ephemeral_owner: str
    """The `session_id` of an ephemeral znode's session. Otherwise "0"."""
    num_children: int

EventType: TypeAlias = Literal["CREATED", "DELETED", "CHANGED", "CHILD"]
"""CHANGED is for a znode's data, and CHILD for its list of children."""

@dataclass(slots=True)
class WatchedEvent:
    type: EventType
    path: str

Watcher: TypeAlias = Callable[[WatchedEvent], object]
"""Called at most once, for the next change. It never hears of the session."""

class ZooKeeper:
    """The client of one session, which it keeps alive with pings.

    ZooKeeper carries out your calls in the order in which they were sent.
    Answers and events arrive in the order in which things happened, so a
    watcher hears of a change before any answer shows it. Without faults a call
    takes up to 40 ms. A slow call may take effect seconds late, but never after
    its answer or error.
    """

    @property
    def session_id(self) -> str | None:
        """None until the first CONNECTED. Ids are random, such as
        "0x109ae2275e0fd". A verdict writes A1 for node A's first.
        """

    async def create(
        self,
        path: str,
        data: str = "",
        *,
        ephemeral: bool = False,
        sequence: bool = False,
    ) -> str:
        """Returns the new znode's path. Its parent must exist. An ephemeral
        znode ends with the session that created it. `sequence` appends ten
        digits to the name: how many children the parent has ever been given
        before, by anybody and under any name.
        """

    async def exists(
        self, path: str, watch: Watcher | None = None
    ) -> Stat | None:
        """None if the znode is missing. The watch then waits for its
        creation.
        """

    async def get(
        self, path: str, watch: Watcher | None = None
    ) -> tuple[str, Stat]:
        """Returns the znode's data and its stat. If the znode is missing, it
        raises `NoNodeError` and sets no watch.
        """

    async def get_children(
        self, path: str, watch: Watcher | None = None
    ) -> list[str]:
        """Returns names, not paths, in no order. The watch fires when a child
        comes or goes, and not when a child's data changes.
        """

    async def delete(self, path: str, version: int = -1) -> None:
        """With -1, it deletes any version."""

    async def close(self) -> None:
        """Ends the session, and so deletes its ephemeral znodes. Even if this
        call fails, the client is finished: it sends no more pings, and calls no
        listener or watcher. The session is then left to expire.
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
        """The path of the election's znode, such as "/jobs". That znode may be
        missing.
        """

    @property
    def session_timeout(self) -> int:
        """T in milliseconds, as the server granted it. A session expires
        between T and T + 1 s after the server last heard from it.
        """

    def connect(self, listener: Callable[[State], object]) -> ZooKeeper:
        """Opens a new session at once, without `await`. The listener hears of
        every change of state. It hears nothing until the first CONNECTED.
        """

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
        go of the znode, and returns within 10 s, or 20 s if a fault affects the
        node meanwhile. Afterwards the node makes no request and never leads.
        """

__all__ = [
    "BadVersionError",
    "ConnectionLoss",
    "Environment",
    "EventType",
    "NoChildrenForEphemeralsError",
    "NoNodeError",
    "NodeExistsError",
    "NotEmptyError",
    "SessionExpiredError",
    "Stat",
    "State",
    "Timer",
    "WatchedEvent",
    "Watcher",
    "ZooKeeper",
    "ZooKeeperError",
]

"""A call does nothing until you await it or give it to a task. Cancelling it
only stops you waiting: it may still take effect. A listener, a watcher or a
timer's callback may be an `async def`, which then runs as a new task each time.

# include: election/concurrency

These calls are misuses, which end the job even inside a `try`:
- an argument of the wrong type, such as an int as data;
- a version that is not whole, or NaN as a delay;
- a path that does not start with "/", has an empty name, "." or ".." in it, is
  not printable ASCII, or has more than 200 characters;
- data of more than 1,000 characters;
- `connect` while 20 of the node's clients are neither closed nor EXPIRED.

Bytes, and a number that is not finite, raise an error before anything is sent.
A token must be below 2**53.

Import these names from `election_on_zookeeper`. The only other modules are abc,
bisect, collections, contextlib, copy, dataclasses, datetime, enum, functools,
graphlib, hashlib, heapq, http, itertools, json, logging, math, operator,
random, re, string, sys, textwrap, types and typing. `datetime` has no clock,
and `sys` little more than stdout and stderr. To debug, print or log.
"""
