/** Measures a learner's work against their cohort's course. The cohort's page and the learner's share it. Pure. */
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { minuteMs } from '#contract/time-units.ts';
import { passesThatCount } from '../standing/evidence.ts';
import type { WorkItem } from '../standing/work.ts';
import type { TryInLanguage } from '../trouble/rule-language.ts';
import { isSetAside, stuckOn, type KataWork, type OpenAttempt, type Stuck } from '../trouble/stuck.ts';
import { takesLanguage, type Assignment, type Course } from './course.ts';
import { unreducedPoints } from './credit.ts';
import type { Grade } from './grade.ts';
import { remembered } from './remembered.ts';
import { followsStandard, isNeeded } from './requirements.ts';
import { lacksFigure } from './score.ts';
import { isPast } from './window.ts';

/** All of one learner's judged submissions for a kata. */
export interface Tried {
  kata: string;
  /** The time of the last try, and below it the time of the last pass. */
  triedAt: Date;
  passedAt: Date | null;
  /** Oldest first. */
  tries: readonly TryInLanguage[];
  /** The minute of each, since 1970. Learners share the tries' objects, so those cannot hold a time. */
  minutes: readonly number[];
}

/** What a learner has done and is doing. */
export interface Activity {
  /** One per assignment. */
  grades: readonly Grade[];
  /** Their passes and their texts, as a cohort counts them. */
  work: readonly WorkItem[];
  katas: readonly Tried[];
  open: readonly OpenAttempt[];
  /** When their work last reached the server. Null if they haven't started. */
  seenAt: Date | null;
}

/** Its `katas` and `open` hold only work that belongs to the course. */
export interface Measured extends Activity {
  /** The most urgent first. */
  stuck: readonly Stuck[];
}

export function measure(activity: Activity, course: Course, at: Date): Measured {
  const isStandard = followsStandard(course);
  // An own kata that the course does not set may be another cohort's, and so is none of this one's business.
  const belongs = ({ kata }: { kata: string }): boolean =>
    (isStandard && !isOwnKata(kata)) || course.assignments.some((one) => one.kata === kata);
  const { grades, work, seenAt } = activity;
  const katas = activity.katas
    .filter(belongs)
    .map((tried) => triedIn(course, tried))
    .filter((tried) => tried !== null);
  const open = activity.open.filter(belongs);

  // Waiting for an opening does not make anyone idle.
  const left = course.assignments.some((assignment, index) => {
    const grade = grades[index]!;
    const startsMs = assignment.earlier?.locked ? assignment.opensMs : grade.opensMs;
    const isOpen = (startsMs ?? 0) <= at.getTime() && !isPast(grade.closesMs, at.getTime());
    return isOpen && leavesWork(grade) && isNeeded(assignment, course);
  });
  // More tries earn nothing for an exam or after a close, so a failure there must not leave its learner stuck for good.
  const asking = grades.filter(
    ({ exam, exempt, closesMs }, index) =>
      !exam && !exempt && !isPast(closesMs, at.getTime()) && isNeeded(course.assignments[index]!, course),
  );
  const required = asking.map(({ kata, state }) => ({ kata, isOwed: state === 'open' }));
  const stuck = stuckOn({ left, katas: withDone(katas, required, work, at), open, seenAt }, at);
  return { grades, work, katas, open, seenAt, stuck };
}

/** A learner can only wait for a review, and has nothing to gain once an instructor has given them all the points. */
const leavesWork = ({ missing, adjusted, points, outOf }: Grade): boolean =>
  missing.some((one) => one !== 'review') && (adjusted === 'no' || points < outOf);

/** Whether the points say nothing yet: an exam is not over, or the work waits for the judge or an instructor. */
export const isUndecided = (grade: Grade): boolean =>
  grade.exam
    ? lacksFigure(grade)
    : grade.adjusted === 'no' && (grade.state === 'in-review' || Boolean(grade.pending ?? grade.marked?.awaitsReview));

/** Whether the work falls short. Points that lateness cost say nothing about that. */
export function lacksPoints(grade: Grade): boolean {
  const points = grade.adjusted === 'no' ? unreducedPoints(grade) : grade.points;
  return points < grade.outOf && !grade.exempt && !isUndecided(grade);
}

/** Says of each kata whether its code needs no more work. One that is not `required` may also be set aside. */
export const withDone = (
  katas: readonly Tried[],
  required: readonly { kata: string | null; isOwed: boolean }[],
  work: readonly WorkItem[],
  at: Date,
): KataWork[] =>
  katas.map(({ kata, tries, triedAt, passedAt }) => {
    const own = required.filter((one) => one.kata === kata);
    const done =
      own.length > 0
        ? !own.some(({ isOwed }) => isOwed)
        : isSetAside(triedAt, at) || passesThatCount(work, kata).length > 0;
    return { kata, tries, triedAt, passedAt, done };
  });

/** Drops the tries in languages that none of the kata's assignments takes. Null if none remain. */
export function triedIn({ assignments }: Course, tried: Tried): Tried | null {
  const own = assignments.filter(({ kata }) => kata === tried.kata);
  if (own.length === 0 || own.some(({ languages }) => languages.length === 0)) return tried;
  return keeping(tried, ({ language }) => own.some((one) => takesLanguage(one, language)));
}

function keeping(tried: Tried, isKept: (one: TryInLanguage, index: number) => boolean): Tried | null {
  if (tried.tries.every(isKept)) return tried;
  const tries = tried.tries.filter(isKept);
  const minutes = tried.minutes.filter((_, index) => isKept(tried.tries[index]!, index));
  return tries.length > 0 ? { ...tried, tries, minutes } : null;
}

const noTries: Tried['tries'] = [];

export const triesAt = (kata: string | null, { katas }: Activity): Tried['tries'] =>
  katas.find((tried) => tried.kata === kata)?.tries ?? noTries;

/**
 * A learner's tries in a homework's languages since it opened for them, without those during the window of an exam that
 * they sat on its kata. `index` is its place in the course.
 */
export function triesFor({ katas, grades }: Activity, assignment: Assignment, index: number): Tried['tries'] {
  const tried = katas.find(({ kata }) => kata === assignment.kata);
  if (tried === undefined) return noTries;
  const sat = grades.filter(({ kata, exam }) => exam?.attempt && kata === assignment.kata);
  const gaps = [
    [0, grades[index]!.opensMs ?? 0],
    ...sat.map(({ opensMs, closesMs }) => [opensMs, closesMs! + minuteMs]),
  ];
  return triedOutside(tried, assignment, JSON.stringify(gaps))?.tries ?? noTries;
}

/** The gaps come as JSON, because `remembered` compares its arguments by identity. */
const triedOutside = remembered((tried: Tried, assignment: Assignment, json: string) => {
  const gaps = JSON.parse(json) as [fromMs: number, untilMs: number][];
  const isOutside = (atMs: number): boolean => gaps.every(([fromMs, untilMs]) => atMs < fromMs || atMs >= untilMs);
  return keeping(
    tried,
    (one, at) => takesLanguage(assignment, one.language) && isOutside(tried.minutes[at]! * minuteMs),
  );
});
