"""What a learner imports as `asyncio`: the names in `__all__`, which behave as CPython's do."""

from builtins import TimeoutError
from typing import Any

from async_clock import AbstractEventLoop, Handle, TimerHandle, get_running_loop, sleep
from async_signals import Event, Lock, Queue, QueueEmpty, QueueFull
from async_timeouts import Timeout, timeout, timeout_at, wait_for
from async_waiting import ALL_COMPLETED, FIRST_COMPLETED, FIRST_EXCEPTION, gather, shield, wait
from futures import CancelledError, Future, InvalidStateError
from missing import lacking_attribute
from task_group import TaskGroup
from tasks import Task, create_task, current_task, ensure_future

__all__ = [
    "ALL_COMPLETED",
    "FIRST_COMPLETED",
    "FIRST_EXCEPTION",
    "AbstractEventLoop",
    "CancelledError",
    "Event",
    "Future",
    "Handle",
    "InvalidStateError",
    "Lock",
    "Queue",
    "QueueEmpty",
    "QueueFull",
    "Task",
    "TaskGroup",
    "Timeout",
    "TimeoutError",
    "TimerHandle",
    "create_task",
    "current_task",
    "ensure_future",
    "gather",
    "get_event_loop",
    "get_running_loop",
    "shield",
    "sleep",
    "timeout",
    "timeout_at",
    "wait",
    "wait_for",
]

get_event_loop = get_running_loop

_INSTEAD = {
    "run Runner new_event_loop set_event_loop": "The judge runs the event loop, so await the coroutine",
    "to_thread run_coroutine_threadsafe": "There are no threads, so call the function",
    "Semaphore BoundedSemaphore": "Use asyncio.Lock, or an asyncio.Queue with a maxsize",
    "Condition Barrier": "Use asyncio.Event",
    "LifoQueue PriorityQueue": "Use asyncio.Queue, or a list with an asyncio.Event",
    "as_completed": "Use asyncio.wait with FIRST_COMPLETED",
    "all_tasks": "Keep your tasks in a set, or use asyncio.TaskGroup",
    "iscoroutine iscoroutinefunction isfuture": "Use isinstance with collections.abc.Awaitable",
    "exceptions": "Use asyncio.CancelledError and TimeoutError",
}
_OTHERWISE = "Use its tasks, sleep, gather, wait, wait_for, timeout, Event, Lock or Queue"


def __getattr__(name: str) -> Any:
    advice = next((advice for names, advice in _INSTEAD.items() if name in names.split()), _OTHERWISE)
    raise lacking_attribute(name, f"The judge’s asyncio has no {name}. {advice}")
