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
)


class Node:
    def __init__(self, environment: Environment) -> None:
        """Runs at the first start and after every crash."""
        self.environment = environment
        self.id = environment.id
        saved = environment.disk.load() or Persistent(0, None, [])
        self.current_term: int = saved.current_term
        self.voted_for: int | None = saved.voted_for
        self.state: State = "Follower"
        self.log: list[LogEntry] = saved.log

    def start(self) -> None:
        """From here on, a node that hears from no leader starts an election."""

    def receive(self, sender: int, message: Message) -> None:
        """Answer a request with self.environment.send(sender, …)."""
        match message:
            case RequestVote():
                pass  # term, candidate_id, last_log_index, last_log_term
            case RequestVoteReply():
                pass  # term, vote_granted
            case AppendEntries():
                pass  # term, leader_id, entries (always empty)
            case AppendEntriesReply():
                pass  # term, success

    def save(self) -> None:
        """Writes term, vote and log to disk. You decide when."""
        persistent = Persistent(self.current_term, self.voted_for, self.log)
        self.environment.disk.save(persistent)

    def last_log_index(self) -> int:
        """Where this node's log ends, as a RequestVote states it."""
        return len(self.log)

    def last_log_term(self) -> int:
        return self.log[-1].term if self.log else 0
