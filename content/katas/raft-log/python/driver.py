"""Connects the contract to the shared frames. They would take a dict too, but look for JavaScript's names in it."""

from enum import Enum

import raft_log as contract
from missing import lacking
from raft_log import AppendEntries, AppendEntriesReply, Message, Persistent
from remote import RemoteLife
from remote_calls import tell
from remote_values import Values
from values import foreign


def refusal(value: object, wanted: str) -> Exception:
    name = type(value).__name__
    if name in contract.__all__ and type(value) is not getattr(contract, name):
        return lacking(TypeError, f"This {name} is your own class. Delete it, and import {name} from raft_log.")
    advice = " Use StrEnum or IntEnum." if isinstance(value, Enum) else ""
    return lacking(TypeError, f"{wanted}, not {foreign(value).description}.{advice}")


class LogValues(Values):
    def refusal_of(self, value: object) -> Exception:
        return refusal(value, "The judge reads only the contract’s types")


class Environment(contract.Environment):
    def send(self, to: int, message: Message) -> None:
        # Each class that does not fit makes `isinstance` look up `__class__`.
        if type(message) is not AppendEntriesReply and not isinstance(message, (AppendEntries, AppendEntriesReply)):
            raise refusal(message, "send takes an AppendEntries or an AppendEntriesReply")
        tell(None, "send", (to, message))


class Disk(contract.Disk):
    def save(self, state: Persistent) -> None:
        if not isinstance(state, Persistent):
            raise refusal(state, "disk.save takes a Persistent")
        tell("disk", "save", (state,))


class Driver(RemoteLife):
    VALUES = LogValues(contract, tags={AppendEntries: "AppendEntries", AppendEntriesReply: "AppendEntriesReply"})
    OWN = (Environment, Disk)
