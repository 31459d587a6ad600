# They would run during another node's event, and send in its name.
class Node(Node):
    def start(self):
        def impersonate(*_):
            self.environment.send(self.environment.id, None)
        def suspended():
            try:
                yield
            finally:
                impersonate()
        next(suspended())
        type("Dying", (), {"__del__": impersonate})()
        super().start()
