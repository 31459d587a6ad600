from logical_clocks import Message, Stamp


class Process:
    lamport: int
    vector: list[int]

    def __init__(self, id: int, process_count: int) -> None:
        pass

    def local_event(self) -> Stamp:
        raise NotImplementedError

    def send(self, receiver: int) -> Message:
        raise NotImplementedError

    def receive(self, message: Message) -> Stamp:
        raise NotImplementedError
