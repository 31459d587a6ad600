/** Turns a learner's courses into what content/standing/next-best-step.ts chooses a step from. Pure. */
import { inCourse } from '#content/course/course.ts';
import { countedIn } from '#content/course/grade.ts';
import { askedOf, kataOf, syllabusOf } from '#content/course/requirements.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Requirement } from '#content/kata-definition/requirement.ts';
import { isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { isOwed } from '#content/standing/next-best-step.ts';
import { standard, standingOn } from '#content/standing/standard.ts';
import type { Evidence, RequirementStanding } from '#content/standing/standing.ts';
import type { WorkItem, WritingItem } from '#content/standing/work.ts';
import type { CourseProgress } from './course-progress.ts';
import { earningWords } from './earning-languages.ts';
import { inOrderOfDates } from './next-date.ts';
import type { OwnCourse } from './own-course.ts';
import type { Stake } from './stake.ts';

export interface Agenda {
  /** The standard's requirements and those of a course's unfinished optional katas, in the order of their dates. */
  requirements: readonly RequirementStanding[];
  /** The catalogue as the courses see it: they require the set katas, and a locked or closed kata is still to come. */
  katas: readonly Kata[];
}

/** A cohort that sets a kata, and the learner's work as it counts it. */
interface Asker {
  course: OwnCourse;
  stake: Stake;
  counted: readonly WorkItem[];
}

/** Cohorts may count a text differently. Work stays on the agenda while any of them, or the standard, lacks it. */
export function agendaOf(
  courses: readonly OwnCourse[],
  { stakes, dates, closed }: CourseProgress,
  work: readonly WorkItem[],
  katas: readonly Kata[],
): Agenda {
  const askersOf = (kata: string): Asker[] =>
    stakes[kata]!.filter(followsWork).map((stake) => {
      const course = courses.find(({ enrolment }) => enrolment.cohortId === stake.cohortId)!;
      return { course, stake, counted: inCourse(countedIn(work, course.enrolment), course) };
    });
  const measure = (requirement: Requirement): RequirementStanding => {
    if (requirement.demand === 'explanations') {
      const sentences = requirement.katas.flatMap((kata) => {
        const counts = [...askersOf(kata).map(({ counted }) => counted), work];
        const all = counts.map((counted) => standingOn({ ...requirement, katas: [kata] }, counted, katas));
        return counts[all.indexOf(strictest(all))]!.filter((item) => item.kata === kata);
      });
      return standingOn(requirement, sentences, katas);
    }
    const askers = askersOf(requirement.katas[0]!);
    const inCohorts = askers.map((asker) => standingIn(asker, requirement, work, katas));
    return withPoints(strictest([...inCohorts, standingOn(requirement, work, katas)]), askers);
  };
  const isAsked = (kata: string): boolean =>
    askersOf(kata).some(({ course }) => syllabusOf(course).requirements.map(kataOf).includes(kata));
  // A met requirement stays while its kata's sentence is missing, because that makes the sentence the next step.
  const extras = katas
    .filter(({ slug, required }) => !required && isAsked(slug))
    .map((kata) => askedOf(kata).map(measure))
    .filter((standings) => standings.some(isUnmet));
  return {
    requirements: inOrderOfDates([...standard.map(measure), ...extras.flat()], dates),
    katas: katas.map((kata) => ({
      ...kata,
      required: courses.length > 0 ? stakes[kata.slug]!.some(followsWork) : kata.required,
      status: dates[kata.slug]?.kind === 'locked' || closed.includes(kata.slug) ? 'coming' : kata.status,
    })),
  };
}

/** A course asks for no more work on a kata once an instructor has set its points, and for none beside an exam. */
const followsWork = ({ adjustedPoints, exam }: Stake): boolean => adjustedPoints === null && exam === null;

const isUnmet = ({ state }: RequirementStanding): boolean => state !== 'met';

const strictest = (all: readonly RequirementStanding[]): RequirementStanding =>
  all.find(isOwed) ?? all.find(isUnmet) ?? all[0]!;

function standingIn(
  { course, stake, counted }: Asker,
  requirement: Requirement,
  work: readonly WorkItem[],
  katas: readonly Kata[],
): RequirementStanding {
  const standing = standingOn(requirement, counted, katas);
  if (stake.missing.includes('new-argument')) return withReturnedArgument(standing, counted);
  const kata = katas.find(({ slug }) => slug === stake.kata)!;
  return withCondition(standing, conditionOf(course, kata, work));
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
  const clock = (['urgent', 'needed'] as const).find((one) => askers.some(({ stake }) => stake.clock === one));
  return clock ? { ...standing, clock } : standing;
}

/** Tells a learner why work that meets the standard may not be enough. Null if the course takes any. */
function conditionOf(course: OwnCourse, kata: Kata, work: readonly WorkItem[]): string | null {
  if (kata.prose === 'analysis') return incidentsCondition(course, work);
  const languages = earningWords(course, kata);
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
