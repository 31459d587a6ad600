"""api.d.ts, in Python."""

from dataclasses import dataclass
from typing import Literal, TypeAlias

@dataclass(frozen=True, slots=True)
class Entry:
    term: int
    command: str

@dataclass(slots=True)
class Persistent:
    current_term: int
    log: list[Entry]

@dataclass(slots=True)
class Append:
    term: int
    entries: list[Entry]

@dataclass(slots=True)
class AppendReply:
    success: bool
    last_index: int

Message: TypeAlias = Append | AppendReply

class Disk:
    def load(self) -> Persistent | None: ...
    def save(self, state: Persistent) -> None: ...

class Environment:
    @property
    def id(self) -> int: ...
    @property
    def peers(self) -> tuple[int, ...]: ...
    @property
    def disk(self) -> Disk: ...
    def send(self, to: int, message: Message) -> None: ...

class Replica:
    current_term: int
    state: Literal["Follower", "Leader"]
    log: list[Entry]
    commit_index: int

    def __init__(self, environment: Environment) -> None: ...
    def lead(self, term: int) -> None: ...
    def propose(self, command: str) -> None: ...
    def receive(self, sender: int, message: Message) -> None: ...

__all__ = [
    "Append",
    "AppendReply",
    "Disk",
    "Entry",
    "Environment",
    "Message",
    "Persistent",
]
