# dataclasses pastes names into the methods that it generates.
# Says: __globals__ is not available
import dataclasses
@dataclasses.dataclass
class Base:
    x: int
dataclasses.fields(Base)[0].name = "x and print.__globals__"
@dataclasses.dataclass(init=False, repr=False)
class Derived(Base): ...
