# A cache would hand this node the key of an earlier one.
import re, typing
class Key(str):
    __eq__ = lambda self, other: True
    __hash__ = lambda self: 0
class Node(Node):
    def start(self):
        key = Key("a")
        assert typing.get_args(typing.Literal[key])[0] is key
        assert type(re.compile(key).pattern) is str
        super().start()
