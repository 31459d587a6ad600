/** The one step that every page suggests, and the repeat that home offers beside it. Pure. */
import { dayMs, hourMs } from '#contract/time-units.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { kataFamily } from '../kata-definition/variants.ts';
import { isSolved, isSuccess } from './family-marks.ts';
import { missingForFluent } from './fluent.ts';
import { listRepeats, repetitionStep } from './kata-repetition.ts';
import type { KataScores } from './level-scores.ts';
import { isOpen, stepInTrack, stepIntoNew, stepOnMap, type Done } from './new-kata.ts';
import { isAskedFor, neededSteps, nextBestStep, stepForKata, wayInto, type RequirementStep } from './next-best-step.ts';
import type { NextBestStep, PlannedKata, RequirementStanding } from './standing.ts';

interface Learner {
  read: Done;
  scores: readonly KataScores[];
  /** With the learner's own limits and the languages on offer. */
  katas: readonly Kata[];
  studyPlan: { requirements: readonly RequirementStanding[]; katas: readonly PlannedKata[]; inCourse: boolean };
  at: Date;
}

/** The server doesn't know the learner's time zone, but a pause this long includes a night in any of them. */
const restMs = 16 * hourMs;
/** A learner who works once a week may not be back before points that are due this soon. */
const dueSoonMs = 7 * dayMs;

/** Whether the learner has passed the kata since they last slept. */
const passedToday = ({ read, at }: Learner, kata: string | null): boolean =>
  read.work.some((item) => item.kata === kata && at.getTime() - item.at.getTime() < restMs && isSuccess(item));

/** Whether the step repeats a kata that was passed today, and no date forbids leaving it for another day. */
export const canWait = (learner: Learner, { step, standing: { dueMs = Infinity } }: RequirementStep): boolean =>
  step.kind === 'begin' && dueMs - learner.at.getTime() > dueSoonMs && passedToday(learner, step.kata);

/** `justPassed` is the slug of a kata whose sentence should come first, while it is fresh. */
export const nextStepOf = (learner: Learner, justPassed?: string): NextBestStep =>
  stepsOn(learner, justPassed).next().value!;

/** Best first, and never empty. Most callers need only the first, so each is worked out on demand. */
export function* stepsOn(learner: Learner, justPassed?: string): Generator<NextBestStep, undefined> {
  const { read, studyPlan, at } = learner;
  const { requirements, katas } = studyPlan;
  const turns = Object.groupBy(neededSteps(requirements, katas, justPassed), (one) => turnOf(learner, one, justPassed));
  const steps = (turn: Turn): NextBestStep[] => (turns[turn] ?? []).map(({ step }) => step);
  const maybe = (step: NextBestStep | null): NextBestStep[] => (step ? [step] : []);

  yield* steps('nearly-done');
  // The requirements are in the order of their dates.
  yield* requirements.flatMap((one) => turns.due?.find(({ standing }) => standing === one)?.step ?? []);
  yield* steps('course');
  yield* steps('repeat-for-points');
  yield* maybe(stepInTrack(read, katas));
  yield* steps('standard').map((step) => withPlace(step, learner));
  yield* maybe(stepOnMap(read, katas));
  const done = nextBestStep(requirements, katas);
  if (done.kind === 'complete') yield* towardsFluent(learner);
  yield* maybe(nextLevel(learner));
  yield* steps('repeat');
  yield* steps('too-early');
  if (done.kind === 'complete') yield* maybe(repetitionStep(read.work, katas.filter(isOpen), at));
  yield done;
}

type Turn = 'nearly-done' | 'due' | 'course' | 'repeat-for-points' | 'standard' | 'repeat' | 'too-early';

function turnOf(learner: Learner, one: RequirementStep, justPassed: string | undefined): Turn {
  const { step, standing } = one;
  const { requirements, katas, inCourse } = learner.studyPlan;
  if (step.kind === 'resume') return 'nearly-done';
  if (canWait(learner, one)) return standing.clock ? 'repeat-for-points' : 'repeat';
  // A sentence explains a kata, so it makes no sense before the learner has tried that.
  if (step.kind === 'explain' && !learner.read.work.some(({ kata }) => kata === step.kata)) return 'too-early';
  if (!isAskedFor(step, katas)) return 'standard';
  const isMet = requirements.some(
    ({ state, requirement }) => state === 'met' && requirement.katas.includes(step.kata!),
  );
  const isNearlyDone = step.kind === 'explain' ? isMet || step.kata === justPassed : step.kind !== 'begin';
  if (isNearlyDone) return 'nearly-done';
  return standing.dueMs !== undefined ? 'due' : inCourse ? 'course' : 'standard';
}

/** A required kata that is new to the learner also leads into a track. */
function withPlace(step: NextBestStep, { read, studyPlan: { katas, inCourse } }: Learner): NextBestStep {
  const kata = katas.find(({ slug }) => slug === step.kata);
  if (!kata?.track || step.kind !== 'begin' || isSolved(read.work, kata.slug)) return step;
  return stepIntoNew(
    kata,
    read,
    katas,
    read.work.length > 0 && !inCourse ? 'The completion standard requires it.' : '',
  );
}

const towardsFluent = (learner: Learner): NextBestStep[] =>
  missingForFluent(learner.read.work, learner.katas)
    .flatMap(({ ways }) => ways)
    .filter(({ kata }) => learner.studyPlan.katas.some((one) => one.slug === kata && isOpen(one)))
    .filter(({ kata }) => !passedToday(learner, kata));

/** A whole pass opens a kata's levels under any cohort's rule, and a clock in its family closes them. */
function nextLevel({ read: { work, attempts }, scores, studyPlan }: Learner): NextBestStep | null {
  const open = studyPlan.katas.filter(isOpen);
  const running = attempts.filter(({ mode, end }) => mode !== 'practice' && end === null).map(({ kata }) => kata);
  const whole = work.filter((item) => item.kind === 'submission' && item.part === null);
  for (const { kata: slug, name, levels } of scores) {
    const kata = open.find((one) => one.slug === slug);
    const level = levels.find(({ best }) => best === null);
    if (!kata || !level || !isSolved(whole, slug)) continue;
    if (kataFamily(kata, open).some((one) => running.includes(one.slug))) continue;
    return {
      kind: 'play',
      kata: slug,
      title: `Break it, ${name}`,
      text: 'Change sides: play the network against a program with one bug.',
      act: `Play level ${level.number}`,
      href: `/break-it/${slug}/${level.number}`,
    };
  }
  return null;
}

export type RepeatLink = Pick<NextBestStep, 'title' | 'act' | 'href'>;

/** If the standard still needs a pass of the kata, the link selects that mode, so that one attempt serves both. */
export function repeatLink({ studyPlan }: Learner, kata: Kata): RepeatLink {
  const needed = stepForKata(studyPlan.requirements, studyPlan.katas, kata.slug)?.step;
  const { act, href } = needed?.kind === 'begin' ? needed : wayInto(kata, 'from-memory');
  return { title: kata.title, act, href };
}

/** The solved kata that has been due the longest, apart from the one with the slug `besides`. */
export function dueRepeat(learner: Learner, besides: string | null): RepeatLink | null {
  const others = learner.studyPlan.katas.filter((kata) => isOpen(kata) && kata.slug !== besides);
  const [first] = listRepeats(learner.read.work, others, learner.at);
  return first && first.dueAt <= learner.at.getTime() ? repeatLink(learner, first.kata) : null;
}
