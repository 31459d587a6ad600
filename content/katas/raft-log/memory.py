from raft_log import Entry, Environment, Message, State


class Replica:
    def __init__(self, environment: Environment) -> None:
        self.current_term: int = 0
        self.state: State = "Follower"
        self.log: list[Entry] = []
        self.commit_index: int = 0

    def follow(self, term: int) -> None:
        pass

    def lead(self, term: int) -> None:
        pass

    def propose(self, command: str) -> None:
        pass

    def tick(self) -> None:
        pass

    def receive(self, sender: int, message: Message) -> None:
        pass
