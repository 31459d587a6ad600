/**
 * The one step that every page suggests: towards the standard, then towards Fluent, then a repetition. After a pass,
 * something new goes before a repeat of that kata. Pure.
 */
import { dayMs, hourMs } from '#contract/time-units.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { isSuccess } from './family-steps.ts';
import { missingForFluent } from './fluent.ts';
import { repetitionOf, repetitionStep } from './kata-repetition.ts';
import type { KataScores } from './level-scores.ts';
import { isAskedFor, neededSteps, nextBestStep, type RequirementStep } from './next-best-step.ts';
import { somethingNew } from './something-new.ts';
import type { NextBestStep, PlannedKata, RequirementStanding } from './standing.ts';
import type { AttemptItem, WorkItem } from './work.ts';

interface Learner {
  read: { work: readonly WorkItem[]; attempts: readonly AttemptItem[] };
  scores: readonly KataScores[];
  /** With the learner's own limits and the languages on offer. */
  katas: readonly Kata[];
  studyPlan: { requirements: readonly RequirementStanding[]; katas: readonly PlannedKata[] };
  at: Date;
}

/** The server doesn't know the learner's time zone, but a pause this long includes a night in any of them. */
const restMs = 16 * hourMs;
/** A learner who works once a week may not be back before points that are due this soon. */
const dueSoonMs = 7 * dayMs;

/** The slugs of the katas that the learner has passed since they last slept. */
const passedToday = ({ read, at }: Learner): string[] =>
  read.work.flatMap((item) => (at.getTime() - item.at.getTime() < restMs && isSuccess(item) ? item.kata : []));

/** Whether the step repeats a kata that was passed today, and no date forbids leaving it for another day. */
export const canWait = (learner: Learner, { step, standing: { dueMs = Infinity } }: RequirementStep): boolean =>
  step.kind === 'begin' && dueMs - learner.at.getTime() > dueSoonMs && passedToday(learner).includes(step.kata!);

/** `justPassed` is the slug of a kata whose sentence should come first, while it is fresh. */
export const nextStepOf = (learner: Learner, justPassed?: string): NextBestStep => stepsOn(learner, justPassed)[0]!;

/** Best first, and never empty. */
export function stepsOn(learner: Learner, justPassed?: string): NextBestStep[] {
  const { requirements, katas } = learner.studyPlan;
  const needed = neededSteps(requirements, katas, justPassed);
  if (needed.length === 0) return [beyondNeeds(learner)];
  if (!needed.some((one) => canWait(learner, one))) return needed.map(({ step }) => step);
  const turns = Object.groupBy(needed, (one) => turnOf(learner, one));
  const steps = (turn: Turn): NextBestStep[] => (turns[turn] ?? []).map(({ step }) => step);
  const fresh = newFor(learner);
  return [
    ...steps('asked'),
    ...steps('repeat-for-points'),
    ...steps('outside-course'),
    ...(fresh ? [fresh] : []),
    ...steps('repeat'),
    ...steps('too-early'),
  ];
}

type Turn = 'asked' | 'repeat-for-points' | 'outside-course' | 'repeat' | 'too-early';

function turnOf(learner: Learner, one: RequirementStep): Turn {
  const { step, standing } = one;
  if (canWait(learner, one)) return standing.clock ? 'repeat-for-points' : 'repeat';
  // A sentence explains a kata, so it makes no sense before the learner has tried that.
  if (step.kind === 'explain' && !learner.read.work.some(({ kata }) => kata === step.kata)) return 'too-early';
  return isAskedFor(step, learner.studyPlan.katas) || step.kind === 'resume' ? 'asked' : 'outside-course';
}

/** A course's own katas are among the needed steps, or else are not asked for. */
const openTo = ({ studyPlan }: Learner): Kata[] => studyPlan.katas.filter(({ isLocked, own }) => !isLocked && !own);

const newFor = (learner: Learner): NextBestStep | null => somethingNew(learner.read, learner.scores, openTo(learner));

/** For a learner whom neither the standard nor a course asks for more just now. */
function beyondNeeds(learner: Learner): NextBestStep {
  const { read, katas, studyPlan, at } = learner;
  const afterPass = passedToday(learner).length > 0 ? newFor(learner) : null;
  if (afterPass) return afterPass;
  const done = nextBestStep(studyPlan.requirements, studyPlan.katas);
  if (done.kind !== 'complete') return done;
  const open = openTo(learner);
  const towardsFluent = missingForFluent(read.work, katas)
    .flatMap(({ ways }) => ways)
    .find(({ kata }) => open.some(({ slug }) => slug === kata));
  if (towardsFluent) return towardsFluent;
  const again = repetitionStep(read.work, open, at);
  const kata = open.find(({ slug }) => slug === again?.kata);
  const schedule = kata && repetitionOf(read.work, kata, at);
  return (schedule?.kind === 'scheduled' && schedule.due ? null : newFor(learner)) ?? again ?? done;
}
