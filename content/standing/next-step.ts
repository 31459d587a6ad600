/** The one step that every page suggests: towards the standard, then towards Fluent, then a repetition. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { missingForFluent } from './fluent.ts';
import { repetitionStep } from './kata-repetition.ts';
import { nextBestStep } from './next-best-step.ts';
import type { NextBestStep, RequirementStanding } from './standing.ts';
import type { WorkItem } from './work.ts';

interface Learner {
  read: { work: readonly WorkItem[] };
  /** With the learner's own limits and the languages on offer. */
  katas: readonly Kata[];
  /** As the learner's courses see them: a locked kata is not open. */
  studyPlan: { requirements: readonly RequirementStanding[]; katas: readonly Kata[] };
  at: Date;
}

/** `justPassed` is the slug of a kata whose sentence should come first, while it is fresh. */
export function nextStepOf({ read: { work }, katas, studyPlan, at }: Learner, justPassed?: string): NextBestStep {
  const step = nextBestStep(studyPlan.requirements, studyPlan.katas, justPassed);
  if (step.kind !== 'complete') return step;
  const open = studyPlan.katas.filter(({ status, own }) => status === 'open' && !own);
  const towardsFluent = missingForFluent(work, katas)
    .flatMap(({ ways }) => ways)
    .find(({ kata }) => open.some(({ slug }) => slug === kata));
  return towardsFluent ?? repetitionStep(work, open, at) ?? step;
}
