/** How far a check or a regrade has got. It stands outside any live region, so that only a new state is announced. */
import type { Task } from '#server/cohorts/kata/select-managed.ts';
import { FollowTask } from './follow-task.tsx';

export function TaskProgress({
  task: { state, stepsDone, steps },
}: {
  task: Pick<Task, 'state' | 'stepsDone' | 'steps'>;
}) {
  if (state === 'done') return null;
  return (
    <div className="mt-3 max-w-[30rem]">
      <span className="meter" aria-hidden="true">
        <i style={{ width: `${(stepsDone / Math.max(1, steps)) * 100}%` }} />
      </span>
      <p className="mt-1 text-12 text-ink-3">
        {steps === 0
          ? 'Learners’ work goes first. You can leave this page meanwhile.'
          : `${stepsDone} of ${steps} done`}
      </p>
      <FollowTask />
    </div>
  );
}
