from tiny_log import Append, AppendReply, Entry, Environment, Message, Persistent


class Replica:
    def __init__(self, env: Environment) -> None:
        self.env = env
        saved = env.disk.load() or Persistent(0, [])
        self.current_term = saved.current_term
        self.log = saved.log
        self.state = "Follower"
        self.commit_index = 0

    def lead(self, term: int) -> None:
        self.current_term = term
        self.state = "Leader"
        self.save()

    def propose(self, command: str) -> None:
        self.log.append(Entry(self.current_term, f"{command} at {self.env.id}"))
        self.save()
        for peer in self.env.peers:
            self.env.send(peer, Append(self.current_term, self.log))

    def receive(self, sender: int, message: Message) -> None:
        match message:
            case AppendReply(success=True):
                self.commit_index = message.last_index
            case Append(term, entries):
                success = term >= self.current_term
                if success:
                    self.current_term = term
                    self.state = "Follower"
                    self.log = entries
                    self.save()
                self.env.send(sender, AppendReply(success, len(self.log)))

    def save(self) -> None:
        self.env.disk.save(Persistent(self.current_term, self.log))
