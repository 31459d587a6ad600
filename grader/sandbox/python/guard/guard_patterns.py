"""A class pattern reads the attributes that its class's `__match_args__` names, so those names need checking too."""

from typing import Any

from guard_attributes import PRIVATE, is_free, own, refusal
from guard_shared import SHARED

_SELF_MATCHING = (bytearray, bytes, dict, float, frozenset, int, list, set, str, tuple)
_CACHE_SIZE = 256
_stand_ins: dict[tuple[object, ...], type] = {}


class _StandIn(type):
    """Takes a learner's class's place in a pattern. The learner never holds it, so its names cannot change."""

    original: type
    checked: tuple[str, ...]

    def __instancecheck__(cls, subject: object) -> bool:
        if not isinstance(subject, cls.original):
            return False
        for name in cls.checked:
            if name not in PRIVATE:
                raise AttributeError(refusal(name))
            own(subject, name)
        return True


def matchable(cls: Any, keywords: tuple[str, ...]) -> Any:
    """What a pattern uses in place of `cls`. `keywords` are the pattern's own names that are not free."""
    if (id(cls) in SHARED and not keywords) or not issubclass(type(cls), type):
        return cls
    names = getattr(cls, "__match_args__", None)
    if names is not None and (type(names) is not tuple or not all(type(name) is str for name in names)):
        raise TypeError(f"{cls.__name__}.__match_args__ must be a tuple of strings")
    key = (id(cls), names, keywords)
    if key not in _stand_ins:
        if len(_stand_ins) >= _CACHE_SIZE:
            _stand_ins.clear()
        members = {"original": cls, "checked": (*keywords, *(name for name in names or () if not is_free(name)))}
        if names is not None:
            members["__match_args__"] = names
        bases = (int,) if names is None and issubclass(cls, _SELF_MATCHING) else ()
        _stand_ins[key] = _StandIn(cls.__name__, bases, members)
    return _stand_ins[key]
