# typing evaluates text.
# Says: __globals__ is not available
import typing
def f(x: "print.__globals__"): ...
typing.get_type_hints(f)
