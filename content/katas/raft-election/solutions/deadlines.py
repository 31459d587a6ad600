# A ticker, with a StrEnum, patterns that take messages apart, properties, and the random module instead of ours.
import random
from enum import StrEnum

from raft_election import (
    AppendEntries,
    AppendEntriesReply,
    Environment,
    LogEntry,
    Message,
    Persistent,
    RequestVote,
    RequestVoteReply,
)

TICK_MS = 10
HEARTBEAT_MS = 45


class Role(StrEnum):
    FOLLOWER = "Follower"
    CANDIDATE = "Candidate"
    LEADER = "Leader"


class Node:
    def __init__(self, env: Environment) -> None:
        self.env = env
        self.id = env.id
        self.stable = env.disk.load() or Persistent(current_term=0, voted_for=None, log=[])
        self.state = Role.FOLLOWER
        self.votes: set[int] = set()
        self.deadline = 0.0

    @property
    def current_term(self) -> int:
        return self.stable.current_term

    @property
    def voted_for(self) -> int | None:
        return self.stable.voted_for

    @property
    def log(self) -> list[LogEntry]:
        return self.stable.log

    @property
    def log_end(self) -> tuple[int, int]:
        return (self.log[-1].term if self.log else 0, len(self.log))

    def start(self) -> None:
        self.postpone_election()
        self.tick()

    def tick(self) -> None:
        if self.env.now() >= self.deadline:
            if self.state is Role.LEADER:
                self.beat()
            else:
                self.campaign()
        self.env.set_timer(TICK_MS, self.tick)

    def receive(self, sender: int, message: Message) -> None:
        if message.term > self.current_term:
            if self.state is Role.LEADER:
                self.postpone_election()
            self.state = Role.FOLLOWER
            self.remember(message.term, None)
        current = message.term == self.current_term
        match message:
            case RequestVote(_, candidate, last_index, last_term):
                granted = current and self.voted_for in (None, candidate) and (last_term, last_index) >= self.log_end
                if granted:
                    self.remember(self.current_term, candidate)
                    self.postpone_election()
                self.env.send(sender, RequestVoteReply(term=self.current_term, vote_granted=granted))
            case RequestVoteReply(vote_granted=True) if current and self.state is Role.CANDIDATE:
                self.count_vote(sender)
            case AppendEntries():
                if current:
                    self.state = Role.FOLLOWER
                    self.postpone_election()
                self.env.send(sender, AppendEntriesReply(term=self.current_term, success=current))

    def campaign(self) -> None:
        self.state = Role.CANDIDATE
        self.remember(self.current_term + 1, self.id)
        self.postpone_election()
        last_term, last_index = self.log_end
        self.broadcast(RequestVote(self.current_term, self.id, last_index, last_term))
        self.votes.clear()
        self.count_vote(self.id)

    def count_vote(self, voter: int) -> None:
        self.votes.add(voter)
        if len(self.votes) > (len(self.env.peers) + 1) / 2:
            self.state = Role.LEADER
            self.beat()

    def beat(self) -> None:
        self.broadcast(AppendEntries(term=self.current_term, leader_id=self.id))
        self.deadline = self.env.now() + HEARTBEAT_MS

    def postpone_election(self) -> None:
        self.deadline = self.env.now() + random.uniform(150, 300)

    def broadcast(self, message: Message) -> None:
        for peer in self.env.peers:
            self.env.send(peer, message)

    def remember(self, term: int, vote: int | None) -> None:
        self.stable = Persistent(term, vote, self.log)
        self.env.disk.save(self.stable)
