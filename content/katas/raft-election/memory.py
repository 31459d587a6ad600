from raft_election import Environment, LogEntry, Message, State


class Node:
    def __init__(self, environment: Environment) -> None:
        self.id = environment.id
        self.current_term: int = 0
        self.voted_for: int | None = None
        self.state: State = "Follower"
        self.log: list[LogEntry] = []

    def start(self) -> None:
        pass

    def receive(self, sender: int, message: Message) -> None:
        pass
