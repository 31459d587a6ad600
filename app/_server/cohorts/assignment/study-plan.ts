/** Turns a learner's courses into a study plan, from which content/standing/next-best-step.ts chooses a step. Pure. */
import type { Assignment } from '#content/course/course.ts';
import { countedIn } from '#content/course/grade.ts';
import { askedOf, isNeeded, requirementOf } from '#content/course/requirements.ts';
import { inScope, ofAssignment, scopeOf } from '#content/course/scope.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Requirement } from '#content/kata-definition/requirement.ts';
import { isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { missingWords } from '#content/standing/missing-words.ts';
import { isOwed } from '#content/standing/next-best-step.ts';
import { requiredKatas } from '#content/standing/required-katas.ts';
import { standard, standingOn } from '#content/standing/standard.ts';
import type { Evidence, PlannedKata, RequirementStanding } from '#content/standing/standing.ts';
import type { WorkItem, WritingItem } from '#content/standing/work.ts';
import { mayBeginKata, mayUseKata } from '#domain/kata/policy.ts';
import {
  assignmentsOn,
  earliest,
  isKnown,
  type OwnAssignment,
  type OwnCourse,
} from '#domain/work/access/own-courses.ts';
import type { CourseProgress } from './course-progress.ts';
import { earningWords } from './earning-languages.ts';
import { inOrderOfDates } from './next-date.ts';
import type { OwnGrade } from './own-grade.ts';

export interface StudyPlan {
  /** The standard's requirements and those of a course's unfinished optional katas, in the order of their dates. */
  requirements: readonly RequirementStanding[];
  katas: readonly PlannedKata[];
  /** Whether `katas` are `required` by a course, rather than by the standard. */
  inCourse: boolean;
}

/** An assignment that asks for work, and the learner's work as it counts it. */
interface Asker extends OwnAssignment {
  grade: OwnGrade;
  counted: readonly WorkItem[];
}

/**
 * Assignments may count work differently. A requirement stays unmet while any of them, or the standard, lacks its work.
 * Homework without a clock asks for less than the standard, so its own steps come first, and the standard's are optional.
 */
export function studyPlanOf(
  courses: readonly OwnCourse[],
  { grades, dates, closed }: CourseProgress,
  work: readonly WorkItem[],
  katas: readonly Kata[],
): StudyPlan {
  // Both lists are in the courses' order.
  const askersOf = (kata: string): Asker[] =>
    assignmentsOn(courses, kata).flatMap(({ course, assignment }, index) => {
      // Homework may have opened since the grades were computed.
      const grade = grades[kata]![index];
      if (!grade?.followsWork) return [];
      const own = ofAssignment(countedIn(work, course.enrolment), assignment, course);
      return { course, assignment, grade, counted: inScope(own, scopeOf(assignment, course.enrolment)) };
    });
  const isOnlyUntimed = (kata: string): boolean => {
    const homework = grades[kata]?.filter(({ exam }) => !exam) ?? [];
    return homework.length > 0 && homework.every(({ untimed }) => untimed);
  };
  const measure = (requirement: Requirement): RequirementStanding => {
    if (requirement.demand === 'explanations') {
      const sentences = requirement.katas.flatMap((kata) => {
        const counts = [...askersOf(kata).map(({ course }) => countedIn(work, course.enrolment)), work];
        const all = counts.map((counted) => standingOn({ ...requirement, katas: [kata] }, counted, katas));
        return counts[all.indexOf(strictest(all))]!.filter((item) => item.kata === kata);
      });
      return standingOn(requirement, sentences, katas);
    }
    // Before its opening, nothing that a learner does would count for an assignment.
    const askers = askersOf(requirement.katas[0]!).filter(({ grade }) => grade.phase !== 'early');
    const [untimed, timed] = [true, undefined].map((is) => askers.filter(({ grade }) => grade.untimed === is));
    const inCohorts = [
      ...timed!.map((asker) => standingIn(asker, requirement, work, katas)),
      ...untimed!.map((asker) => untimedStanding(asker, work, katas)),
    ];
    const kata = requirement.katas[0]!;
    if (!isOnlyUntimed(kata))
      return withPoints(strictest([...inCohorts, standingOn(requirement, work, katas)]), askers);
    if (inCohorts.some(isUnmet)) return withPoints(strictest(inCohorts), askers);
    const early = askersOf(kata).filter(({ grade }) => grade.phase === 'early');
    if (early.length > 0)
      return { ...untimedStanding(early[0]!, work, katas), missing: 'It earns points once it opens.' };
    if (!requiredKatas.includes(kata)) return inCohorts[0]!;
    return withCondition(standingOn(requirement, work, katas), 'Your points don’t need this.');
  };
  /** Whether a course asks for work on the kata. */
  const isRequired = (kata: string): boolean =>
    grades[kata]!.some(({ followsWork, untimed, state }) => followsWork && !(untimed && state === 'met'));
  const isAsked = (kata: string): boolean =>
    askersOf(kata).some(({ course, assignment }) => isNeeded(assignment, { assignments: knownIn(course) }));
  // A met requirement stays while its kata's sentence is missing, because that makes the sentence the next step.
  const extras = katas
    .filter((kata) => !kata.required && takesAttempts(kata) && isAsked(kata.slug))
    .map((kata) =>
      askedOf(kata)
        .slice(0, isOnlyUntimed(kata.slug) ? 1 : undefined)
        .map(measure),
    )
    .filter((standings) => standings.some(isUnmet));
  return {
    requirements: inOrderOfDates([...standard.map(measure), ...extras.flat()], dates),
    katas: katas.map((kata) => ({
      ...kata,
      required: courses.length > 0 ? isRequired(kata.slug) : kata.required,
      isUntimed: isOnlyUntimed(kata.slug),
      isLocked: dates[kata.slug]?.kind === 'locked' || closed.includes(kata.slug) || !takesAttempts(kata),
    })),
    inCourse: courses.length > 0,
  };
}

const knownIn = (course: OwnCourse): Assignment[] =>
  course.assignments.filter((assignment) => isKnown({ course, assignment }));

const takesAttempts = (kata: Kata): boolean =>
  mayUseKata(kata).kind === 'allowed' && mayBeginKata(kata).kind === 'allowed';

const isUnmet = ({ state }: RequirementStanding): boolean => state !== 'met';

const strictest = (all: readonly RequirementStanding[]): RequirementStanding =>
  all.find(isOwed) ?? all.find(isUnmet) ?? all[0]!;

function standingIn(
  asker: Asker,
  requirement: Requirement,
  work: readonly WorkItem[],
  katas: readonly Kata[],
): RequirementStanding {
  const { assignment, grade, counted } = asker;
  const standing = standingOn(requirement, counted, katas);
  if (grade.missing.includes('new-argument')) return withReturnedArgument(standing, counted);
  const kata = katas.find(({ slug }) => slug === assignment.kata)!;
  const repeat = grade.outside === 'early' ? 'Work that you began before the opening earns no points.' : null;
  return withCondition(withCondition(standing, repeat), conditionOf(asker, kata, work));
}

/** Speaks of the points, because the standard's advice is about clocks. */
function untimedStanding(asker: Asker, work: readonly WorkItem[], katas: readonly Kata[]): RequirementStanding {
  const { assignment, grade, counted } = asker;
  const standing: RequirementStanding = { ...standingOn(requirementOf(assignment), counted, katas), untimed: true };
  if (grade.missing.includes('new-argument')) return withReturnedArgument(standing, counted);
  if (standing.missing === null) return standing;
  const missing = `For your points, you need ${missingWords(grade)}. Practice counts.`;
  const repeat = grade.outside === 'early' ? 'Work from before the opening counts only if you submit it again.' : null;
  const kata = katas.find(({ slug }) => slug === assignment.kata)!;
  return withCondition(withCondition({ ...standing, missing }, repeat), conditionOf(asker, kata, work));
}

/** The standard takes any argument, but a cohort's return withholds its points. `work` is oldest first. */
function withReturnedArgument(standing: RequirementStanding, work: readonly WorkItem[]): RequirementStanding {
  const evidence = standing.evidence.map((one): Evidence => {
    if (one.kind !== 'attempt' || one.counting.kind !== 'counts') return one;
    const argument = work.findLast(
      (item): item is WritingItem => item.kind === 'argument' && item.attempt?.id === one.attempt.id,
    )!;
    return { ...one, argument, counting: { kind: 'does-not-count', why: 'returned' } };
  });
  return { ...standing, state: 'partly', have: standing.need - 1, evidence, missing: 'Revise your argument.' };
}

function withPoints(standing: RequirementStanding, askers: readonly Asker[]): RequirementStanding {
  const clock = (['urgent', 'needed'] as const).find((one) => askers.some(({ grade }) => grade.clock === one));
  const isRepeat = clock === 'needed' && askers.some(({ grade }) => grade.outside === 'early');
  // Homework that is worth no points still has its date.
  const dated = askers.filter(({ grade }) => grade.clock !== 'needless' || (grade.outOf === 0 && grade.owed));
  const due = earliest(dated.map(({ grade }) => grade.due ?? grade.closes));
  return { ...standing, ...(clock && { clock: isRepeat ? 'again' : clock }), ...(due && { dueMs: due.atMs }) };
}

/** Tells a learner why work that meets the standard may not be enough. Null if the course takes any. */
function conditionOf({ course, assignment }: Asker, kata: Kata, work: readonly WorkItem[]): string | null {
  if (kata.prose === 'analysis') return incidentsCondition(course, work);
  const languages = earningWords(assignment, kata);
  return languages && `Only ${languages} earns points.`;
}

function incidentsCondition({ incidents, personalIncidents }: OwnCourse, work: readonly WorkItem[]): string | null {
  if (incidents)
    return `Only the incidents that your course sets${personalIncidents ? ', or one of your own choice,' : ''} earn points.`;
  const choseOwn = work.some((item) => item.kind === 'analysis' && isPersonalIncident(item.incident));
  return choseOwn && !personalIncidents ? 'An outage of your own choice earns no points.' : null;
}

const withCondition = (standing: RequirementStanding, condition: string | null): RequirementStanding =>
  standing.missing === null || condition === null
    ? standing
    : { ...standing, missing: `${standing.missing} ${condition}` };
