/** Measures a learner's work against their cohort's syllabus. The cohort's page and the learner's share it. Pure. */
import { catalogue } from '../catalogue.ts';
import { passesThatCount } from '../standing/evidence.ts';
import { isOwed } from '../standing/next-best-step.ts';
import { standingOn } from '../standing/standard.ts';
import type { RequirementStanding } from '../standing/standing.ts';
import type { WorkItem } from '../standing/work.ts';
import type { TryInLanguage } from '../trouble/rule-language.ts';
import { isSetAside, stuckOn, type OpenAttempt, type Stuck } from '../trouble/stuck.ts';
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
  /** One for each of the syllabus's requirements, and then one for each optional variant. */
  standings: readonly RequirementStanding[];
  /** The most urgent first. */
  stuck: readonly Stuck[];
}

/** `locked`: the katas that learners cannot start yet. Waiting for those does not make anyone idle. */
export function measure(activity: Activity, syllabus: Syllabus, locked: readonly string[], at: Date): Measured {
  const { course, isStandard, requirements } = syllabus;
  const belongs = ({ kata }: { kata: string }): boolean => isStandard || course.katas.some((set) => set.kata === kata);
  const { work, standings } = assess(activity.work, syllabus);
  const counted = standings.slice(0, requirements.length);
  const isDone = ({ kata, triedAt }: Tried): boolean => {
    const own = counted.find(({ requirement }) => kataOf(requirement) === kata);
    return own ? !isOwed(own) : isSetAside(triedAt, at) || passesThatCount(work, kata).length > 0;
  };
  const katas = activity.katas
    .filter(belongs)
    .map((tried) => triedIn(course, tried))
    .filter((tried) => tried !== null);
  const [open, seenAt] = [activity.open.filter(belongs), activity.seenAt];
  const left = counted.some((standing) => canAdvance(standing, locked));
  return {
    work,
    katas,
    open,
    seenAt,
    standings,
    grades: activity.grades,
    stuck: stuckOn({ left, katas: katas.map((tried) => ({ ...tried, done: isDone(tried) })), open, seenAt }, at),
  };
}

/** The part that does not depend on the time. */
const assess = remembered((all: readonly WorkItem[], { course, requirements, optional }: Syllabus) => {
  const work = inCourse(all, course);
  const standings = [...requirements, ...optional].map((requirement) => standingOn(requirement, work, catalogue));
  return { work, standings };
});

/** Drops the tries in other languages than the course's. Null if none remain. */
export function triedIn({ languages }: Course, tried: Tried): Tried | null {
  if (languages === null || tried.tries.every(({ language }) => languages.includes(language))) return tried;
  const tries = tried.tries.filter(({ language }) => languages.includes(language));
  return tries.length > 0 ? { ...tried, tries } : null;
}

/** Whether the learner could work on it now, rather than wait for a review or for a kata to open. */
function canAdvance(standing: RequirementStanding, locked: readonly string[]): boolean {
  const kata = kataOf(standing.requirement);
  if (kata !== null) return isOwed(standing) && !locked.includes(kata);
  return standing.evidence.some(
    (one) => one.kind === 'explanation' && one.counting.kind === 'does-not-count' && !locked.includes(one.kata),
  );
}
