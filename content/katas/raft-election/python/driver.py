"""Raft's frames (facade/index.ts) as calls on the learner's `Node`."""

from collections.abc import Callable
from typing import Any

import raft_election as contract
import wire
from life import Life, synchronous
from raft_election import AppendEntries, AppendEntriesReply, LogEntry, Persistent, RequestVote, RequestVoteReply
from values import attribute, foreign, plain
from wire import Frame, call

type Saved = tuple[Any, Any, Any]

MESSAGES: dict[str, Callable[..., object]] = {
    kind.__name__: kind for kind in (RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply)
}


def terms_of(log: object) -> object:
    if not isinstance(log, list | tuple):
        return foreign(log)
    return [entry.term if isinstance(entry, LogEntry) else foreign(entry) for entry in log]


class Disk(contract.Disk):
    __slots__ = ()

    def load(self) -> Persistent | None:
        saved = wire.life.saved
        return None if saved is None else Persistent(saved[0], saved[1], [LogEntry(term) for term in saved[2]])

    def save(self, state: Persistent) -> None:
        if not isinstance(state, Persistent):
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

    def send(self, to: int, message: contract.Message) -> None:
        if isinstance(message, AppendEntries):
            entries = message.entries
            terms = () if entries == [] else terms_of(entries)
            call(("send", to, "AppendEntries", message.term, message.leader_id, terms))
        elif isinstance(message, AppendEntriesReply):
            call(("send", to, "AppendEntriesReply", message.term, message.success))
        elif isinstance(message, RequestVote):
            last_index, last_term = message.last_log_index, message.last_log_term
            call(("send", to, "RequestVote", message.term, message.candidate_id, last_index, last_term))
        elif isinstance(message, RequestVoteReply):
            call(("send", to, "RequestVoteReply", message.term, message.vote_granted))
        else:
            call(("send", to, foreign(message)))

    def set_timer(self, milliseconds: float, callback: Callable[[], object]) -> int:
        return wire.life.set_timer(milliseconds, callback)

    def clear_timer(self, timer: int | None) -> None:
        wire.life.clear_timer(timer)

    def random(self) -> float:
        return float(wire.ask(("random",)))

    def now(self) -> float:
        return float(wire.life.now)


class Driver(Life):
    __slots__ = ("disk", "id", "node", "peers", "saved")

    def on_boot(self, own_id: int, peers: list[int], saved: Saved | None) -> Frame:
        self.id, self.peers, self.disk, self.saved = own_id, tuple(peers), Disk(), saved
        self.node = node = self.namespace["Node"](Environment())
        for name in ("start", "receive"):
            if not callable(getattr(node, name, None)):
                raise TypeError(f"Node has no {name}() method")
        synchronous(node.start(), "start()")
        log = attribute(node, "log")
        return (*self.report(), attribute(node, "id"), terms_of(log))

    def on_receive(self, sender: int, kind: str, *fields: object) -> Frame:
        returned = self.node.receive(sender, MESSAGES[kind](*fields))
        if returned is not None:
            synchronous(returned, "receive()")
        return self.report()

    def report(self) -> Frame:
        node = self.node
        try:
            term, vote, state = node.current_term, node.voted_for, node.state
        except AttributeError:
            term = vote = state = MISSING
        if state is MISSING:
            term, vote, state = (attribute(node, name) for name in ("current_term", "voted_for", "state"))
        return ("done", term, vote, state if type(state) is str else plain(state))

    def end(self) -> None:
        super().end()
        self.node = None


MISSING = object()
