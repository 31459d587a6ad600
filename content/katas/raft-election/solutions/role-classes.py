# An abstract base class, a class per role, isinstance instead of match, one timer, and a state named after a class.
from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable

import raft_election as raft


class Role(ABC):
    def __init__(self, node: Node) -> None:
        self.node = node

    @abstractmethod
    def enter(self) -> None: ...

    def on_vote(self, voter: int) -> None:
        """Only a candidate counts votes."""


class Follower(Role):
    def enter(self) -> None:
        self.node.await_leader()


class Candidate(Role):
    def __init__(self, node: Node) -> None:
        super().__init__(node)
        self.votes: set[int] = set()

    def enter(self) -> None:
        node = self.node
        node.persist(node.current_term + 1, node.id)
        node.await_leader()
        last_term, last_index = node.log_end()
        for peer in node.env.peers:
            node.env.send(peer, raft.RequestVote(node.current_term, node.id, last_index, last_term))
        self.on_vote(node.id)

    def on_vote(self, voter: int) -> None:
        self.votes.add(voter)
        if 2 * len(self.votes) > len(self.node.env.peers) + 1:
            self.node.become(Leader)


class Leader(Role):
    def enter(self) -> None:
        self.beat()

    def beat(self) -> None:
        node = self.node
        for peer in node.env.peers:
            node.env.send(peer, raft.AppendEntries(node.current_term, node.id))
        node.set_alarm(50, self.beat)


class Node:
    def __init__(self, env: raft.Environment) -> None:
        self.env = env
        self.id = env.id
        saved = env.disk.load()
        self.current_term = saved.current_term if saved else 0
        self.voted_for = saved.voted_for if saved else None
        self.log = saved.log if saved else []
        self._role: Role = Follower(self)
        self._alarm: raft.Timer | None = None

    @property
    def state(self) -> str:
        return type(self._role).__name__

    def start(self) -> None:
        self._role.enter()

    def receive(self, sender: int, message: raft.Message) -> None:
        if message.term > self.current_term:
            self.persist(message.term, None)
            if not isinstance(self._role, Follower):
                self.become(Follower)
        current = message.term == self.current_term
        if isinstance(message, raft.RequestVote):
            self.env.send(sender, raft.RequestVoteReply(self.current_term, current and self.vote(message)))
        elif isinstance(message, raft.AppendEntries):
            if current:
                self.become(Follower)
            self.env.send(sender, raft.AppendEntriesReply(self.current_term, current))
        elif isinstance(message, raft.RequestVoteReply) and current and message.vote_granted:
            self._role.on_vote(sender)

    def vote(self, request: raft.RequestVote) -> bool:
        if self.voted_for not in (None, request.candidate_id):
            return False
        if (request.last_log_term, request.last_log_index) < self.log_end():
            return False
        self.persist(self.current_term, request.candidate_id)
        self.await_leader()
        return True

    def become(self, role: type[Role]) -> None:
        self._role = role(self)
        self._role.enter()

    def await_leader(self) -> None:
        self.set_alarm(150 + 150 * self.env.random(), lambda: self.become(Candidate))

    def set_alarm(self, milliseconds: float, callback: Callable[[], None]) -> None:
        self.env.clear_timer(self._alarm)
        self._alarm = self.env.set_timer(milliseconds, callback)

    def log_end(self) -> tuple[int, int]:
        return (self.log[-1].term if self.log else 0, len(self.log))

    def persist(self, term: int, vote: int | None) -> None:
        self.current_term, self.voted_for = term, vote
        self.env.disk.save(raft.Persistent(term, vote, self.log))
