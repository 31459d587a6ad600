# copy writes the state into whatever `__reduce__` makes.
# Says: You can't modify
import copy, json
class Carrier:
    def __reduce__(self):
        return lambda: json.dumps, (), {"votes": []}
copy.copy(Carrier())
