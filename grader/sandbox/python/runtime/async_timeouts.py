"""asyncio's `timeout` and `wait_for`, which cancel a task at a deadline and raise `TimeoutError` in its place."""

from collections.abc import Awaitable
from typing import Any, Literal, Self

import wire
from async_clock import Handle, TimerHandle, get_running_loop, time
from async_waiting import wait
from futures import CancelledError, Future, running_loop
from tasks import Task, current_task, ensure_future


class Timeout:
    __slots__ = ("_due_at", "_expiry", "_guarded_task", "_requests_before", "_timeout_phase")

    def __init__(self, when: float | None) -> None:
        self._due_at = when
        self._expiry: Handle | None = None
        self._timeout_phase: Literal["created", "active", "expiring", "expired", "finished"] = "created"

    def when(self) -> float | None:
        return self._due_at

    def expired(self) -> bool:
        return self._timeout_phase in ("expiring", "expired")

    def reschedule(self, when: float | None) -> None:
        if self._timeout_phase == "created":
            raise RuntimeError("Timeout has not been entered")
        if self._timeout_phase != "active":
            raise RuntimeError(f"Cannot change state of {self._timeout_phase} Timeout")
        self._call_off()
        self._due_at = when
        if when is not None:
            is_over = when <= time()
            self._expiry = (
                get_running_loop().call_soon(self._run_out) if is_over else TimerHandle(when, self._run_out, ())
            )

    async def __aenter__(self) -> Self:
        task = current_task()
        if self._timeout_phase != "created":
            raise RuntimeError("Timeout has already been entered")
        if task is None:
            raise RuntimeError("Timeout should be used inside a task")
        self._guarded_task: Task = task
        self._requests_before = task.cancelling()
        self._timeout_phase = "active"
        self.reschedule(self._due_at)
        return self

    async def __aexit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        self._call_off()
        if self._timeout_phase != "expiring":
            self._timeout_phase = "finished"
            return
        self._timeout_phase = "expired"
        # If someone else has cancelled the task too, that request must reach the caller.
        was_only_request = self._guarded_task.uncancel() <= self._requests_before
        if was_only_request and isinstance(error, CancelledError):
            raise TimeoutError from error

    def _call_off(self) -> None:
        if self._expiry is not None:
            self._expiry.cancel()
            self._expiry = None

    def _run_out(self) -> None:
        self._timeout_phase = "expiring"
        self._guarded_task.cancel()


def timeout(delay: float | None) -> Timeout:
    running_loop()
    return Timeout(None if delay is None else time() + delay)


def timeout_at(when: float | None) -> Timeout:
    return Timeout(when)


async def wait_for(fut: Awaitable[Any], timeout: float | None) -> Any:
    if timeout is None:
        return await fut
    if timeout <= 0:
        return await _at_once(ensure_future(fut))
    if wire.life.WAIT_FOR_STARTS_A_TASK:
        return await _after_first_step(ensure_future(fut), time() + timeout)
    async with Timeout(time() + timeout):
        return await fut


async def _after_first_step(future: Future, deadline: float) -> Any:
    async with Timeout(None) as limit:
        setting = get_running_loop().call_soon(limit.reschedule, deadline)
        try:
            return await future
        finally:
            setting.cancel()


async def _at_once(future: Future) -> Any:
    """With no time at all, a coroutine does not even begin."""
    if future.done():
        return future.result()
    future.cancel()
    await wait([future])
    try:
        return future.result()
    except CancelledError as error:
        raise TimeoutError from error
