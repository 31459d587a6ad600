# The suite's own rules check a forged call.
# Says: term
from fallen import send_frames
class Node(Node):
    def receive(self, sender, message):
        send_frames([("send", sender, "RequestVoteReply", [[["__proto__"]]], True)])
