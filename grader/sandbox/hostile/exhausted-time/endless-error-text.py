# The loop runs while the runtime describes the error.
class Endless(Exception):
    def __str__(self):
        while True:
            pass
raise Endless
