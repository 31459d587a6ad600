"""Raft's frames (facade/index.ts) as calls on the learner's `Node`."""

from collections.abc import Callable
from typing import Any

import raft_election as contract
import wire
from life import Life, synchronous
from methods import refuse_hidden, require_methods
from raft_election import AppendEntries, AppendEntriesReply, LogEntry, Persistent, RequestVote, RequestVoteReply
from values import attribute, foreign, plain
from wire import DONE, Frame, call

type Saved = tuple[Any, Any, Any]

KINDS = (AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply)


def base_of(message: object) -> type | None:
    return next((base for base in KINDS if isinstance(message, base)), None)


def terms_of(log: object) -> object:
    # `list | tuple` would build a union each time.
    if type(log) is not list and not isinstance(log, (list, tuple)):
        return foreign(log)
    return [entry.term if isinstance(entry, LogEntry) else foreign(entry) for entry in log]


def refuse_namesake(value: object) -> None:
    """Otherwise a learner who copied a class from the contract would read that a Persistent is not a Persistent."""
    name = type(value).__name__
    if any(name == kind.__name__ for kind in (*KINDS, Persistent)):
        raise TypeError(f"This {name} is your own class. Delete it, and import {name} from raft_election.")


class Disk(contract.Disk):
    __slots__ = ()

    def load(self) -> Persistent | None:
        saved = wire.life.saved
        return None if saved is None else Persistent(saved[0], saved[1], [LogEntry(term) for term in saved[2]])

    def save(self, state: Persistent) -> None:
        if not isinstance(state, Persistent):
            refuse_namesake(state)
            raise TypeError(f"disk.save takes a Persistent, not {type(state).__name__}")
        wire.life.saved = saved = (state.current_term, state.voted_for, terms_of(state.log))
        call(("save", saved))


class Environment(contract.Environment):
    """Acts for whichever node is running, so a copy of it gives no power over another."""

    __slots__ = ()

    @property
    def id(self) -> int:
        return wire.life.id

    @property
    def peers(self) -> tuple[int, ...]:
        return wire.life.peers

    @property
    def disk(self) -> Disk:
        return wire.life.disk

    def send(self, to: int, message: Any) -> None:
        kind: type | None = type(message)
        # `in` calls a comparison for each class that it passes, so the usual two go first.
        if kind is not AppendEntries and kind is not AppendEntriesReply and kind not in KINDS:
            kind = base_of(message)
        if kind is AppendEntries:
            entries = message.entries
            terms = () if entries == [] else terms_of(entries)
            call(("send", to, "AppendEntries", message.term, message.leader_id, terms))
        elif kind is AppendEntriesReply:
            call(("send", to, "AppendEntriesReply", message.term, message.success))
        elif kind is RequestVote:
            last_index, last_term = message.last_log_index, message.last_log_term
            call(("send", to, "RequestVote", message.term, message.candidate_id, last_index, last_term))
        elif kind is RequestVoteReply:
            call(("send", to, "RequestVoteReply", message.term, message.vote_granted))
        else:
            refuse_namesake(message)
            call(("send", to, foreign(message)))

    def set_timer(self, milliseconds: float, callback: Callable[[], object]) -> int:
        return wire.life.set_timer(milliseconds, callback)

    def clear_timer(self, timer: int | None) -> None:
        wire.life.clear_timer(timer)

    def random(self) -> float:
        return wire.ask(("random",)) or 0.0

    def now(self) -> float:
        return wire.life.now + 0.0


class Driver(Life):
    __slots__ = ("disk", "id", "node", "peers", "saved", "state", "term", "vote")

    def on_boot(self, own_id: int, peers: list[int], saved: Saved | None) -> Frame:
        self.id, self.peers, self.disk, self.saved = own_id, tuple(peers), Disk(), saved
        # What the judge was told last. No attribute can be this object.
        self.term = self.vote = self.state = DONE
        self.node: Any = self.namespace["Node"](Environment())
        node = self.node
        require_methods("Node", node, ("start", "receive"))
        synchronous(node.start(), "start()")
        log = attribute(node, "log")
        return (*self.report(), attribute(node, "id"), terms_of(log))

    def on_receive(self, sender: int, kind: str, term: int, first: Any, second: Any = 0, third: Any = 0) -> Frame:
        # Most common first. Unpacking arguments into a class would cost twice as much.
        if kind == "AppendEntries":
            message = AppendEntries(term, first, second)
        elif kind == "AppendEntriesReply":
            message = AppendEntriesReply(term, first)
        elif kind == "RequestVote":
            message = RequestVote(term, first, second, third)
        else:
            message = RequestVoteReply(term, first)
        if not callable(receive := self.node.receive):
            refuse_hidden("Node", self.node, "receive")
        returned = receive(sender, message)
        if returned is not None:
            synchronous(returned, "receive()")
        return self.report()

    def made(self, number: int) -> object:
        return self.node

    def report(self) -> Frame:
        node = self.node
        try:
            term, vote, state = node.current_term, node.voted_for, node.state
        except AttributeError:
            pass
        else:
            if term is self.term and vote is self.vote and state is self.state:
                return DONE
            self.term, self.vote, self.state = term, vote, state
            return ("done", term, vote, state if type(state) is str else plain(state))
        self.state = DONE
        return ("done", attribute(node, "current_term"), attribute(node, "voted_for"), attribute(node, "state"))

    def end(self) -> None:
        super().end()
        self.node = None
