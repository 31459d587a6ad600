# The judge never enters a broken interpreter again.
# Says: stopped the Python interpreter
from fallen import poke
class Node(Node):
    def start(self):
        poke(self, 4, 0xFFFFFFF0)
        self.start()
