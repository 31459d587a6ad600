# A property's `__init__` replaces its getter.
# Says: You can't modify
class Node(Node):
    def start(self):
        type(self.environment).id.__init__(lambda _: 0)
