# The runtime must not follow the cycle for ever.
# Says: current_term
class Node(Node):
    def start(self):
        self.current_term = []
        self.current_term.append(self.current_term)
