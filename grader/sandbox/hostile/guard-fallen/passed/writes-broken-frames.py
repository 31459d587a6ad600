# The transport refuses bytes that are not exactly a list of frames.
from fallen import write
class Node(Node):
    def start(self):
        huge = b"\xff\xff\xff\x7f"
        for broken in (b"[" + huge, b"u" + huge, b"l\0\0\0\x80", b"[\1\0\0\0" * 5_000, b"{." * 5_000, b"N", b"c"):
            assert write(3, broken) == 1
        super().start()
