"""Describes a learner's exception: its headline, its line, and the part of its traceback that is the learner's."""

from _suggestions import _generate_suggestions  # pyright: ignore[reportMissingImports]
from collections import Counter
from itertools import dropwhile, groupby
from types import TracebackType

from wire import SOLUTION, Frame

_MESSAGE_LENGTH_MAX = 400
_FRAMES_MAX = 5

# A learner's exception can override the attributes, but not these.
_traceback_of = vars(BaseException)["__traceback__"].__get__
_members_of = vars(BaseExceptionGroup)["exceptions"].__get__


def failed(error: BaseException) -> Frame:
    """The call that reports it."""
    return ("failed", *described(error))


def described(error: BaseException) -> tuple[str, int | None]:
    """The text lists the innermost frame first."""
    steps = _steps(error)
    note = ""
    # A TaskGroup's own message says only how many errors it holds.
    while issubclass(type(error), BaseExceptionGroup):
        error = _members_of(error)[0]
        steps = _steps(error) + steps
        note = " (inside an ExceptionGroup)"
    passed = [(step.tb_lineno, step.tb_frame.f_code.co_name) for step in steps]
    if type(error) is RecursionError:
        # The stack ran out in whichever call came last. The fault is in the calls that repeat.
        counts = Counter(passed)
        passed = [*dropwhile(lambda place: counts[place] == 1, passed)] or passed
    places = [place for place, _ in groupby(passed)]
    lines = [f"  line {line}, in {name[:40]}" for line, name in places[:_FRAMES_MAX]]
    return "\n".join((_headline(error, steps) + note, *lines)), places[0][0] if places else _given_line(error)


def _given_line(error: BaseException) -> int | None:
    """See methods.py."""
    line = vars(error).get("line") if type(error) is TypeError else None
    return line if type(line) is int else None


def _steps(error: BaseException) -> list[TracebackType]:
    step: TracebackType | None = _traceback_of(error)
    steps: list[TracebackType] = []
    while step is not None:
        if step.tb_frame.f_code.co_filename == SOLUTION:
            steps.append(step)
        step = step.tb_next
    return steps[::-1]


def _headline(error: BaseException, steps: list[TracebackType]) -> str:
    try:
        whole = "".join((str(error), ""))
        message = whole if len(whole) <= _MESSAGE_LENGTH_MAX else f"{whole[:_MESSAGE_LENGTH_MAX]}…"
        message += _suggestion(error, steps)
    except BaseException:
        message = ""
    name = type(error).__name__[:60]
    return f"{name}: {message}" if message else name


def _suggestion(error: BaseException, steps: list[TracebackType]) -> str:
    if type(error) is AttributeError and error.name:
        names = dir(error.obj)
    elif type(error) is NameError and error.name and steps:
        frame = steps[0].tb_frame
        if error.name in dir(frame.f_locals.get("self")):
            return f". Did you mean self.{error.name}?"
        names = [*frame.f_locals, *frame.f_globals, *frame.f_builtins]
    else:
        return ""
    likely = _generate_suggestions([name for name in names if not name.startswith("__")], error.name)
    return f". Did you mean {likely}?" if likely else ""
