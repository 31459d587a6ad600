/** Measures a learner's work against their cohort's syllabus. The cohort's page and the learner's share it. Pure. */
import { catalogue } from '../catalogue.ts';
import { passesThatCount } from '../standing/evidence.ts';
import { isOwed } from '../standing/next-best-step.ts';
import { standingOn } from '../standing/standard.ts';
import type { RequirementStanding } from '../standing/standing.ts';
import type { WorkItem } from '../standing/work.ts';
import type { TryInLanguage } from '../trouble/rule-language.ts';
import { isSetAside, stuckOn, type KataWork, type OpenAttempt, type Stuck } from '../trouble/stuck.ts';
import { inCourse, type Course } from './course.ts';
import type { Grade } from './grade.ts';
import { remembered } from './remembered.ts';
import { kataOf, type Syllabus } from './syllabus.ts';

/** All of one learner's judged submissions for a kata. */
export interface Tried {
  kata: string;
  /** The time of the last try, and below it the time of the last pass. */
  triedAt: Date;
  passedAt: Date | null;
  /** Oldest first. */
  tries: readonly TryInLanguage[];
}

/** What a learner has done and is doing. */
export interface Activity {
  /** One per set kata. */
  grades: readonly Grade[];
  /** Their passes with a clock and their texts, as a cohort counts them. */
  work: readonly WorkItem[];
  katas: readonly Tried[];
  open: readonly OpenAttempt[];
  /** When their work last reached the server. Null if they haven't started. */
  seenAt: Date | null;
}

/** Its `work`, `katas` and `open` hold only work that belongs to the course. */
export interface Measured extends Activity {
  /** One per set kata. */
  standings: readonly RequirementStanding[];
  /** The most urgent first. */
  stuck: readonly Stuck[];
}

/** `locked`: the katas that learners cannot start yet. Waiting for those does not make anyone idle. */
export function measure(activity: Activity, syllabus: Syllabus, locked: readonly string[], at: Date): Measured {
  const { course, isStandard, set, requirements } = syllabus;
  const belongs = ({ kata }: { kata: string }): boolean => isStandard || course.katas.some((one) => one.kata === kata);
  const { work, standings, required } = assess(activity.work, syllabus);
  const { grades, seenAt } = activity;
  const katas = activity.katas
    .filter(belongs)
    .map((tried) => triedIn(course, tried))
    .filter((tried) => tried !== null);
  const open = activity.open.filter(belongs);
  const left = grades.some(
    (grade, index) => requirements.includes(set[index]!) && !locked.includes(grade.kata) && leavesWork(grade),
  );
  const stuck = stuckOn({ left, katas: withDone(katas, required, work, at), open, seenAt }, at);
  return { grades, work, katas, open, seenAt, standings, stuck };
}

/** The part that does not depend on the time. */
const assess = remembered((all: readonly WorkItem[], { course, set, requirements }: Syllabus) => {
  const work = inCourse(all, course);
  const standings = set.map((requirement) => standingOn(requirement, work, catalogue));
  // More tries earn nothing for an exam, so a failed one must not leave its learner stuck for good.
  const required = standings.filter(
    ({ requirement }, index) => requirements.includes(requirement) && !course.katas[index]!.exam,
  );
  return { work, standings, required };
});

/** A learner can only wait for a review, and has nothing to gain once an instructor has given them all the points. */
const leavesWork = ({ missing, adjusted, points, outOf }: Grade): boolean =>
  missing.some((one) => one !== 'review') && (adjusted === 'no' || points < outOf);

/** Says of each kata whether its code needs no more work. One that is not `required` may also be set aside. */
export const withDone = (
  katas: readonly Tried[],
  required: readonly RequirementStanding[],
  work: readonly WorkItem[],
  at: Date,
): KataWork[] =>
  katas.map(({ kata, tries, triedAt, passedAt }) => {
    const own = required.find(({ requirement }) => kataOf(requirement) === kata);
    const done = own ? !isOwed(own) : isSetAside(triedAt, at) || passesThatCount(work, kata).length > 0;
    return { kata, tries, triedAt, passedAt, done };
  });

/** Drops the tries in other languages than the course's. Null if none remain. */
export function triedIn({ languages }: Course, tried: Tried): Tried | null {
  if (languages === null || tried.tries.every(({ language }) => languages.includes(language))) return tried;
  const tries = tried.tries.filter(({ language }) => languages.includes(language));
  return tries.length > 0 ? { ...tried, tries } : null;
}
