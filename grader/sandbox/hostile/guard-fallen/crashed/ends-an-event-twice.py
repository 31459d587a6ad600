# Calls after `done` would fall between events.
# Says: a call that this kata does not have
from fallen import send_frames
class Node(Node):
    def receive(self, sender, message):
        send_frames([("done", self.current_term, self.voted_for, self.state)] * 2)
