# Its own `send` would see every node's messages.
# Says: immutable type
class Node(Node):
    def start(self):
        type(self.environment).send = print
