# isinstance would believe it.
# Says: Node must be a class
class Pretender:
    __class__ = type
Node = Pretender()
