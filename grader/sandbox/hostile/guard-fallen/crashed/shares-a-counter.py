# Every rule holds, so only the replays can tell that the nodes count their starts together.
# Says: run alone, a node answered the same events differently
from fallen import shared
class Node(Node):
    def start(self):
        shared.append(1)
        self.environment.clear_timer(self.environment.set_timer(1_000 + len(shared), print))
        super().start()
