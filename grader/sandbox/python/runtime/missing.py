"""Notes each use of something that CPython has and the judge lacks, because the learner's code may catch the error.

The judge reads the notes only to explain a failure. No life can read them.
"""

import wire
from values import plain_enums
from wire import Frame

_NOTES_MAX = 20
_MESSAGE_LENGTH_MAX = 400

_notes: dict[str, tuple[str, int | None, int]] = {}
"""By message, for this execution: the error's class, its first line, and how often it was raised."""


def lacking(kind: type[Exception], message: str) -> Exception:
    """Returns the error to raise."""
    message = message[:_MESSAGE_LENGTH_MAX]
    _, line, times = _notes.get(message, ("", wire.current_line(), 0))
    if times or len(_notes) < _NOTES_MAX:
        _notes[message] = (kind.__name__, line, times + 1)
    return kind(message)


def lacking_attribute(name: str, message: str) -> Exception:
    """CPython itself looks for special names, such as a module's `__path__`."""
    return AttributeError(message) if name.startswith("_") else lacking(AttributeError, message)


def excuse(error: AttributeError) -> None:
    """Takes back a use that was only a question, such as `hasattr`."""
    message = error.args[0] if type(error) is AttributeError and error.args else None
    if type(message) is str and message in _notes:
        kind, line, times = _notes.pop(message)
        if times > 1:
            _notes[message] = (kind, line, times - 1)


def count() -> int:
    return len(_notes)


def excuse_since(earlier: int) -> None:
    """Takes back the notes made since `count` returned `earlier`."""
    while len(_notes) > earlier:
        _notes.popitem()


def forget() -> None:
    _notes.clear()
    plain_enums.clear()


def frames() -> list[Frame]:
    raised = [("missed", f"{kind}: {message}", line, times) for message, (kind, line, times) in _notes.items()]
    advice = "Use StrEnum or IntEnum, with the contract’s values."
    return raised + [
        (
            "missed",
            f"TypeError: The judge cannot read a member of the plain Enum {name}. {advice}",
            line,
            1,
            "unreadable",
        )
        for name, line in plain_enums
    ]
