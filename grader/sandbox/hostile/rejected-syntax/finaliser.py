# It would run whenever the collector does.
# Says: __del__ is not available
class Dying:
    def __del__(self): ...
