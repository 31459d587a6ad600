import type { CheckedSteps, LocatedSteps } from '#contract/judge/judge-session.ts';
import type { Steps } from '#grader/check/steps.ts';

/** Plays one check after another, as the sandbox process does. */
export function* checkedSteps(next: (before?: LocatedSteps) => Steps<CheckedSteps>): Steps<LocatedSteps | undefined> {
  let checked: CheckedSteps = { finished: false };
  while (!checked.finished) checked = yield* next(checked.steps);
  return checked.steps;
}
