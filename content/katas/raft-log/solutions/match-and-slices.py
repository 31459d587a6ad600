# The paper's Figure 2. It makes the same calls as figure-two.ts.
from raft_log import AppendEntries, AppendEntriesReply, Entry, Environment, Message, Persistent, State


class Replica:
    def __init__(self, environment: Environment) -> None:
        self.environment = environment
        saved = environment.disk.load() or Persistent(0, [])
        self.current_term = saved.current_term
        self.state: State = "Follower"
        self.log = saved.log
        self.commit_index = 0

    def follow(self, term: int) -> None:
        self.current_term = term
        self.state = "Follower"
        self.save()

    def lead(self, term: int) -> None:
        self.follow(term)
        self.state = "Leader"
        self.next_index = dict.fromkeys(self.environment.peers, len(self.log) + 1)
        self.match_index = dict.fromkeys(self.environment.peers, 0)

    def propose(self, command: str) -> None:
        self.log.append(Entry(self.current_term, command))
        self.save()
        # A lone replica never gets a reply.
        self.commit()

    def tick(self) -> None:
        for peer, next_index in self.next_index.items():
            previous = next_index - 1
            entries = self.log[previous : previous + 2]
            request = AppendEntries(self.current_term, previous, self.term_at(previous), entries, self.commit_index)
            self.environment.send(peer, request)

    def receive(self, sender: int, message: Message) -> None:
        if message.term > self.current_term:
            self.follow(message.term)
        match message:
            case AppendEntries():
                success = self.append(message)
                index = message.prev_log_index + (len(message.entries) if success else 0)
                self.environment.send(sender, AppendEntriesReply(self.current_term, success, index))
            case AppendEntriesReply() if self.state == "Leader" and message.term == self.current_term:
                self.hear(sender, message)

    def append(self, request: AppendEntries) -> bool:
        index = request.prev_log_index
        if request.term < self.current_term or self.term_at(index) != request.prev_log_term:
            return False
        for entry in request.entries:
            index += 1
            if self.term_at(index) != entry.term:
                self.log[index - 1 :] = [entry]
        if request.entries:
            self.save()
        self.commit_index = max(self.commit_index, min(request.leader_commit, index))
        return True

    def hear(self, peer: int, reply: AppendEntriesReply) -> None:
        if reply.success:
            self.match_index[peer] = max(self.match_index[peer], reply.index)
            self.next_index[peer] = self.match_index[peer] + 1
            self.commit()
        else:
            # A refusal may be late, or even answer a request from an earlier term.
            refused = min(self.next_index[peer], reply.index)
            self.next_index[peer] = max(self.match_index[peer] + 1, refused)

    def commit(self) -> None:
        stored = sorted([len(self.log), *self.match_index.values()], reverse=True)
        on_majority = stored[len(stored) // 2]
        if self.term_at(on_majority) == self.current_term:
            self.commit_index = on_majority

    def term_at(self, index: int) -> int:
        return self.log[index - 1].term if 1 <= index <= len(self.log) else 0

    def save(self) -> None:
        self.environment.disk.save(Persistent(self.current_term, self.log))
