# Replayed alone, these objects lie elsewhere. The delay depends on their order, hashes and text.
class Peer:
    def __init__(self, number):
        self.number = number
class Node(Node):
    def reset_election_timer(self):
        self.stop_election_timer()
        peers = {Peer(number) for number in range(9)}
        text = f"{[peer.number for peer in peers]} {self} {self.start} {hash(self)} {hash(Peer)} {iter(peers)}"
        delay = 150 + 149 * self.environment.random() + sum(text.encode()) % 100 / 100
        self.election_timer = self.environment.set_timer(delay, self.start_election)
