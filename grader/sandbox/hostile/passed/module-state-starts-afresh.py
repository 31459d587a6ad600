# A module instance is lent again only if nothing in it has changed.
import enum, itertools
class Mark(enum.Enum):
    ONE = 1
def remember(seen=[]):
    seen.append(1)
    return len(seen)
counter = itertools.count()
class Node(Node):
    starts = 0
    def start(self):
        assert (Node.starts, remember(), next(counter), hasattr(Mark.ONE, "seen")) == (0, 1, 0, False)
        Node.starts = Mark.ONE.seen = 1
        super().start()
