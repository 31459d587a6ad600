# The transport refuses objects that are not exactly a list of frames.
from fallen import poke, send_frames
class Node(Node):
    def start(self):
        circle = []
        circle.append(circle)
        for broken in (None, "done", circle, [b"done"], [{}], [self]):
            assert send_frames([broken]) == 1
        # Its type, a negative size, and items outside the memory.
        for offset, word in ((4, 0), (8, 0xFFFFFFFF), (12, 0xFFFFFFF0)):
            frame = ["done"]
            before = poke(frame, offset, word)
            status = send_frames([frame])
            poke(frame, offset, before)
            assert status == 1
        super().start()
