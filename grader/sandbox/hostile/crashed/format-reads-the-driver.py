# Reading another node's state as text would be enough.
# Says: __func__ is not available
class Node(Node):
    def start(self):
        "{0.send.__func__.__globals__[wire].life}".format(self.environment)
