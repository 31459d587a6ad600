/** What the page after a pass says about the course and the standard. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { nextSteps, stepForKata, type RequirementStep } from '#content/standing/next-best-step.ts';
import type { RequirementStanding } from '#content/standing/standing.ts';

/** More would push the solutions off the screen, and Standing lists everything. */
const stepsMax = 3;

/** The best few steps, and always those for the kata just passed. */
export const stepsAfterPass = (
  requirements: readonly RequirementStanding[],
  katas: readonly Kata[],
  passed: string,
): RequirementStep[] =>
  nextSteps(requirements, katas, passed).filter(({ step }, index) => index < stepsMax || step.kata === passed);

/** The same steps while the kata's points are open, with the way to them first. */
export function stepsToPoints(
  requirements: readonly RequirementStanding[],
  katas: readonly Kata[],
  passed: string,
): RequirementStep[] {
  const first = stepForKata(requirements, katas, passed);
  const others = stepsAfterPass(requirements, katas, passed).filter(({ step }) => step.href !== first?.step.href);
  return first === null ? others : [first, ...others];
}

/** The words beside the ring. Until a requirement is met they say what the pass achieved, rather than "0 of 5". */
export function achievement(
  requirements: readonly RequirementStanding[],
  passed: string,
  isSet = false,
): { figure: string; caption: string } {
  const met = requirements.filter(({ state }) => state === 'met').length;
  if (met > 0) return { figure: `${met} of ${requirements.length}`, caption: 'requirements met' };
  const own = requirements.find(
    ({ requirement }) => requirement.demand !== 'explanations' && requirement.katas.includes(passed),
  );
  if (own && own.have > 0)
    return { figure: `${own.have} of ${own.need}`, caption: `towards requirement ${own.requirement.number}` };
  const goal = own ? 'the standard' : isSet ? 'your course' : null;
  return { figure: 'Your code works', caption: goal ? `Timed passes count towards ${goal}` : 'This kata is optional' };
}
