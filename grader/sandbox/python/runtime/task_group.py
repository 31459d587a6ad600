"""asyncio's `TaskGroup`: a block that outlives its tasks, and in which the first error cancels all the others."""

from collections.abc import Coroutine
from typing import Any, Self

from futures import CancelledError
from tasks import Task, Work, current_task


class TaskGroup:
    __slots__ = ("_emptied", "_group_errors", "_has_stopped_host", "_host_task", "_is_aborting", "_live_tasks")

    def __init__(self) -> None:
        self._host_task: Task | None = None
        """The task that runs the block."""
        self._live_tasks: list[Task] = []
        self._group_errors: list[BaseException] = []
        self._is_aborting = False
        self._has_stopped_host = False
        self._emptied: Work | None = None
        """What the host waits for, once it has reached the end of the block."""

    def create_task(self, coro: Coroutine[Any, Any, Any], *, name: object = None) -> Task:
        if refusal := self._why_closed():
            coro.close()
            raise RuntimeError(f"TaskGroup {refusal}")
        task = Task(coro, name=name)
        self._live_tasks.append(task)
        task.add_done_callback(self._see_off)
        return task

    async def __aenter__(self) -> Self:
        if self._host_task is not None:
            raise RuntimeError("TaskGroup has already been entered")
        self._host_task = current_task()
        return self

    async def __aexit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        host: Any = self._host_task
        if error is not None:
            self._cancel_members()
        cancelled = await self._outlive_members() or (error if isinstance(error, CancelledError) else None)
        if self._has_stopped_host:
            host.uncancel()
        if error is not None and not isinstance(error, CancelledError):
            self._group_errors.append(error)
        if self._group_errors:
            if host.cancelling():
                # The errors take the place of a cancellation from outside, so the host's next await repeats it.
                host.uncancel()
                host.cancel()
            raise BaseExceptionGroup("unhandled errors in a TaskGroup", self._group_errors) from None
        if cancelled is not None:
            raise cancelled

    async def _outlive_members(self) -> CancelledError | None:
        """Returns the cancellation that reached the host from outside meanwhile, if any."""
        cancelled = None
        self._emptied = Work()
        while self._live_tasks:
            try:
                await self._emptied
            except CancelledError as error:
                if not self._is_aborting:
                    cancelled = error
                self._cancel_members()
            self._emptied = Work()
        return cancelled

    def _why_closed(self) -> str | None:
        if self._host_task is None:
            return "has not been entered"
        if self._emptied is not None and not self._live_tasks:
            return "is finished"
        return "is shutting down" if self._is_aborting else None

    def _cancel_members(self) -> None:
        if not self._is_aborting:
            self._is_aborting = True
            for task in self._live_tasks:
                task.cancel()

    def _see_off(self, task: Task) -> None:
        self._live_tasks.remove(task)
        if self._emptied is not None and not self._live_tasks:
            self._emptied._settle(None)
        if task.cancelled() or (error := task.exception()) is None:
            return
        self._group_errors.append(error)
        if not self._is_aborting and self._host_task is not None:
            self._cancel_members()
            self._has_stopped_host = True
            self._host_task.cancel()
