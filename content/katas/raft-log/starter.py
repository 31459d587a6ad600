from raft_log import (
    AppendEntries,
    AppendEntriesReply,
    Entry,
    Environment,
    Message,
    Persistent,
    State,
)


class Replica:
    def __init__(self, environment: Environment) -> None:
        """Runs at the first start and after every crash."""
        self.environment = environment
        saved = environment.disk.load() or Persistent(0, [])
        self.current_term: int = saved.current_term
        self.state: State = "Follower"
        self.log: list[Entry] = saved.log
        self.commit_index: int = 0

    def follow(self, term: int) -> None:
        """You voted for another replica in this term."""

    def lead(self, term: int) -> None:
        """You won this term."""

    def propose(self, command: str) -> None:
        """A client asks you, the leader, to add a command."""

    def tick(self) -> None:
        """Send each of self.environment.peers an AppendEntries."""

    def receive(self, sender: int, message: Message) -> None:
        """Answer a request with self.environment.send(sender, …)."""
        match message:
            case AppendEntries():
                # term, prev_log_index, prev_log_term, entries, leader_commit
                pass
            case AppendEntriesReply():
                # term, success, index
                pass

    def save(self) -> None:
        """Writes term and log to disk. You decide when."""
        self.environment.disk.save(Persistent(self.current_term, self.log))

    def term_at(self, index: int) -> int:
        """The term of an entry, counted from 1. It is 0 if there is none."""
        return self.log[index - 1].term if 1 <= index <= len(self.log) else 0
