/** Where the workbench leads after a pass, or once an attempt has ended. Server only. */
import { nextBestStep } from '#content/standing/next-best-step.ts';
import type { NextBestStep, RequirementState } from '#content/standing/standing.ts';
import type { AttemptRow } from '#server/history/attempts.ts';
import type { Actor } from '#server/session/actor.ts';
import { accessToSolutions } from '#server/solution/policy.ts';
import { selectProgress } from '#server/standing/progress.ts';
import { argumentSentence, requirementSentence } from './result.ts';

export interface Onward {
  /** One per requirement, for the ring. */
  states: readonly RequirementState[];
  /** What the newest attempt does for its requirement; null if it does not count. */
  achieved: string | null;
  /** Why its pass does not count, if its argument is the reason. */
  shortfall: string | null;
  /** Null if the next step is on this very page. */
  step: NextBestStep | null;
  /** Whether the learner may see the kata's solutions. */
  solutions: boolean;
}

/** Null before the first attempt, and while the newest one is open without a pass: most refreshes need none of this. */
export async function selectOnward(actor: Actor, newest: AttemptRow | undefined): Promise<Onward | null> {
  if (newest === undefined || (newest.state.kind !== 'ended' && newest.passed === null)) return null;
  const { read, standing, agenda } = await selectProgress(actor);
  const solutions = accessToSolutions(newest.kata, read).kind === 'shown';
  const step = nextBestStep(agenda.requirements, agenda.katas, solutions ? newest.kata : undefined);
  return {
    states: standing.requirements.map(({ state }) => state),
    achieved: requirementSentence(standing.requirements, newest.id),
    shortfall: argumentSentence(standing.requirements, newest.id),
    step: step.kind === 'begin' && step.kata === newest.kata ? null : step,
    solutions,
  };
}
