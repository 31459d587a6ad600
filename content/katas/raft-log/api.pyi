"""Raft log replication: what you define, and what the judge passes to each
replica. The judge holds the elections, so you need no votes and no timers.
Indexes start at 1: entry i is `log[i - 1]`. Index 0 has term 0.

Import these types from `raft_log`. Use its dataclasses, not dicts. A tuple
counts as a list, and a StrEnum or IntEnum member as its value. The judge copies
what you send and save, and what you receive and load is yours to change.
"""

from dataclasses import dataclass
from typing import Literal, TypeAlias

@dataclass(frozen=True, slots=True)
class Entry:
    term: int
    command: str

@dataclass(slots=True)
class Persistent:
    """What a replica keeps on stable storage."""

    current_term: int
    log: list[Entry]

@dataclass(slots=True)
class AppendEntries:
    """`entries` come after `prev_log_index`: at most two, and perhaps none."""

    term: int
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    leader_commit: int

@dataclass(slots=True)
class AppendEntriesReply:
    """On success, `index` is the request's `prev_log_index` plus its number of
    entries. Otherwise it is the `prev_log_index` that was refused.
    """

    term: int
    success: bool
    index: int

Message: TypeAlias = AppendEntries | AppendEntriesReply
"""Every message carries its sender's current term."""

State: TypeAlias = Literal["Follower", "Leader"]

class Disk:
    def load(self) -> Persistent | None:
        """The last saved state, or None. Even a first start may find one."""

    def save(self, state: Persistent) -> None:
        """Durable once it returns."""

class Environment:
    @property
    def id(self) -> int: ...
    @property
    def peers(self) -> tuple[int, ...]:
        """The others' ids: not necessarily 0 … n − 1, and perhaps none."""

    @property
    def disk(self) -> Disk: ...
    def send(self, to: int, message: Message) -> None:
        """A message may be lost, delayed, duplicated or overtaken."""

class Replica:
    """You define this class. Its attributes may be properties."""

    current_term: int
    state: State
    log: list[Entry]
    commit_index: int
    """Entries up to here are committed. It starts at 0, also after a crash."""

    def __init__(self, environment: Environment) -> None:
        """Called at first, and after every crash. You start as a follower."""

    def follow(self, term: int) -> None:
        """You voted for another replica in this higher term. Save it, and
        follow.
        """

    def lead(self, term: int) -> None:
        """You won this higher term. Save it, and lead. Add no entry of your
        own. Real leaders usually add a blank one, so that older entries can
        commit.
        """

    def propose(self, command: str) -> None:
        """Append a client's command. Called only while `state` is "Leader"."""

    def tick(self) -> None:
        """Send every peer an `AppendEntries`. Called again and again while
        `state` is "Leader". You may also send on leading, on a proposal and on
        a reply.
        """

    def receive(self, sender: int, message: Message) -> None:
        """Adopt a higher term as a follower, and answer every `AppendEntries`
        once.
        """

__all__ = [
    "AppendEntries",
    "AppendEntriesReply",
    "Disk",
    "Entry",
    "Environment",
    "Message",
    "Persistent",
    "State",
]

"""The only other modules are abc, bisect, collections, contextlib, copy,
dataclasses, datetime, enum, functools, graphlib, hashlib, heapq, http,
itertools, json, logging, math, operator, random, re, string, sys, textwrap,
types and typing. `datetime` has no clock, and `sys` little more than stdout and
stderr. To debug, print or log.
"""
