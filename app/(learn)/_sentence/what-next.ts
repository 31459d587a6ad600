/** How a page that holds a sentence leads on, with only one filled button. Pure. */
import { milestonesReachedBy, type Milestone } from '#content/standing/milestones.ts';
import { stepForKata } from '#content/standing/next-best-step.ts';
import { canWait, stepsOn } from '#content/standing/next-step.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { Progress } from '#server/work/standing/progress.ts';
import type { OwnSentence } from '#server/work/writing/own-sentence.ts';
import { canRise } from '../_course/open-points.ts';

export interface WhatNext {
  /** Null if the sentence is all that is left. */
  step: NextBestStep | null;
  /** Which of the two has the filled button. */
  leads: 'sentence' | 'step';
}

/** The kata's open points come first unless they can wait a day, then its sentence, which is best written while the kata is fresh. */
export function whatNext(progress: Progress, kata: string, sentence: OwnSentence | null): WhatNext {
  const { requirements, katas } = progress.studyPlan;
  const isOwed = sentence?.now.kind === 'write' || sentence?.now.kind === 'check';
  const isElsewhere = ({ href }: NextBestStep) => !isOwed || href !== `/explanations/${kata}`;
  const toPoints = progress.course.grades[kata]?.some(canRise) ? stepForKata(requirements, katas, kata) : null;
  if (toPoints && isElsewhere(toPoints.step) && !canWait(progress, toPoints))
    return { step: toPoints.step, leads: 'step' };
  const isOptional = katas.some(({ slug, isUntimed }) => slug === kata && isUntimed);
  return { step: stepsOn(progress).find(isElsewhere) ?? null, leads: isOwed && !isOptional ? 'sentence' : 'step' };
}

/** The milestones that an attempt has reached, or its kata's sentence since `at`. Later attempts do not repeat them. */
export function milestonesSince(
  { read, katas }: Progress,
  { kata, attemptId, at }: { kata: string; attemptId: string | null; at: Date },
): Milestone[] {
  const isMeant = (item: WorkItem) =>
    item.kind === 'explanation'
      ? item.kata === kata && item.review.kind === 'accepted' && item.review.at >= at
      : item.attempt?.id === attemptId;
  return milestonesReachedBy(isMeant, read.work, katas);
}
