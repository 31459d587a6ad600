# A class pattern reads the attributes that the class names.
# Says: __globals__ is not available
class Matches(type):
    def __instancecheck__(cls, _):
        return True
class Anything(metaclass=Matches):
    __match_args__ = ("__globals__",)
match print:
    case Anything(names):
        pass
