# The interpreter is whole afterwards.
class Node(Node):
    def start(self):
        def down():
            sorted([0], key=lambda _: down())
        try:
            down()
        except RecursionError:
            super().start()
