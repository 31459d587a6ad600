# The twin of class-with-fields.ts: the same calls in the same order, and so the same trace hash.
from raft_election import (
    AppendEntries,
    AppendEntriesReply,
    Environment,
    LogEntry,
    Message,
    Persistent,
    RequestVote,
    RequestVoteReply,
    State,
    Timer,
)


class Node:
    def __init__(self, environment: Environment) -> None:
        self.environment = environment
        self.id = environment.id
        saved = environment.disk.load() or Persistent(0, None, [])
        self.current_term: int = saved.current_term
        self.voted_for: int | None = saved.voted_for
        self.state: State = "Follower"
        self.log: list[LogEntry] = saved.log
        self.votes: set[int] = set()
        self.election_timer: Timer | None = None
        self.heartbeat_timer: Timer | None = None

    def start(self) -> None:
        self.reset_election_timer()

    def receive(self, sender: int, message: Message) -> None:
        if message.term > self.current_term:
            self.adopt_term(message.term)
        match message:
            case RequestVote():
                vote_granted = self.deserves_vote(message)
                if vote_granted:
                    self.voted_for = message.candidate_id
                    self.save()
                    self.reset_election_timer()
                self.environment.send(sender, RequestVoteReply(self.current_term, vote_granted))
            case RequestVoteReply():
                if self.state == "Candidate" and message.term == self.current_term and message.vote_granted:
                    self.votes.add(sender)
                    if self.has_majority():
                        self.lead()
            case AppendEntries():
                success = message.term == self.current_term
                if success:
                    self.state = "Follower"
                    self.reset_election_timer()
                self.environment.send(sender, AppendEntriesReply(self.current_term, success))
            case AppendEntriesReply():
                pass

    def adopt_term(self, term: int) -> None:
        deposed = self.state == "Leader"
        self.current_term = term
        self.voted_for = None
        self.state = "Follower"
        self.save()
        if deposed:
            self.stop_heartbeats()
            self.reset_election_timer()

    def start_election(self) -> None:
        self.current_term += 1
        self.voted_for = self.id
        self.state = "Candidate"
        self.votes = {self.id}
        self.save()
        self.reset_election_timer()
        if self.has_majority():
            self.lead()
            return
        for peer in self.environment.peers:
            self.environment.send(peer, RequestVote(self.current_term, self.id, len(self.log), self.last_log_term()))

    def lead(self) -> None:
        self.state = "Leader"
        self.stop_election_timer()
        self.heartbeat()

    def heartbeat(self) -> None:
        for peer in self.environment.peers:
            self.environment.send(peer, AppendEntries(self.current_term, self.id, []))
        self.heartbeat_timer = self.environment.set_timer(50, self.heartbeat)

    def deserves_vote(self, request: RequestVote) -> bool:
        if request.term < self.current_term:
            return False
        if self.voted_for is not None and self.voted_for != request.candidate_id:
            return False
        return (request.last_log_term, request.last_log_index) >= (self.last_log_term(), len(self.log))

    def last_log_term(self) -> int:
        return self.log[-1].term if self.log else 0

    def has_majority(self) -> bool:
        cluster_size = len(self.environment.peers) + 1
        return len(self.votes) >= cluster_size // 2 + 1

    def reset_election_timer(self) -> None:
        self.stop_election_timer()
        delay = 150 + 150 * self.environment.random()
        self.election_timer = self.environment.set_timer(delay, self.start_election)

    def stop_election_timer(self) -> None:
        if self.election_timer is not None:
            self.environment.clear_timer(self.election_timer)
        self.election_timer = None

    def stop_heartbeats(self) -> None:
        if self.heartbeat_timer is not None:
            self.environment.clear_timer(self.heartbeat_timer)
        self.heartbeat_timer = None

    def save(self) -> None:
        self.environment.disk.save(Persistent(self.current_term, self.voted_for, self.log))
