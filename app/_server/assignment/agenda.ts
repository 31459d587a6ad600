/** Turns a learner's courses into what content/standing/next-best-step.ts chooses a step from. Pure. */
import { inCourse } from '#content/course/course.ts';
import { kataOf, onePass, syllabusOf } from '#content/course/syllabus.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Requirement } from '#content/kata-definition/requirement.ts';
import { isOwed } from '#content/standing/next-best-step.ts';
import { standard, standingOn } from '#content/standing/standard.ts';
import type { RequirementStanding } from '#content/standing/standing.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { CourseProgress } from './course-progress.ts';
import { earningWords } from './earning-languages.ts';
import { inOrderOfDates } from './next-date.ts';
import { setting, type OwnCourse } from './own-course.ts';

export interface Agenda {
  /** The standard's requirements and the variants that a course still asks for, in the order in which they are due. */
  requirements: readonly RequirementStanding[];
  /** The catalogue as the courses see it: they require the set katas, and a locked kata is still to come. */
  katas: readonly Kata[];
}

/** `work` must be as the learner's cohorts count them. Work that meets their count also meets the standard. */
export function agendaOf(
  courses: readonly OwnCourse[],
  { set, dates }: CourseProgress,
  work: readonly WorkItem[],
  katas: readonly Kata[],
): Agenda {
  const measure = (requirement: Requirement): RequirementStanding => {
    const kata = katas.find(({ slug }) => slug === requirement.katas[0])!;
    // Every course counts an explanation alike.
    const strict = requirement.demand === 'explanations' ? [] : setting(courses, kata.slug);
    const all = strict.map((course) =>
      withCondition(standingOn(requirement, inCourse(work, course), katas), conditionOf(course, kata)),
    );
    return all.find(isOwed) ?? all.find(isUnmet) ?? all[0] ?? standingOn(requirement, work, katas);
  };
  const asked = courses.flatMap((course) => syllabusOf(course).requirements.map(kataOf));
  const extras = katas.filter(({ slug, required }) => !required && asked.includes(slug)).map(onePass);
  return {
    requirements: inOrderOfDates([...standard.map(measure), ...extras.map(measure).filter(isUnmet)], dates),
    katas: katas.map((kata) => ({
      ...kata,
      required: courses.length > 0 ? set.includes(kata.slug) : kata.required,
      status: dates[kata.slug]?.kind === 'locked' ? 'coming' : kata.status,
    })),
  };
}

const isUnmet = ({ state }: RequirementStanding): boolean => state !== 'met';

/** Tells a learner why work that meets the standard may not be enough. Null if the course takes any. */
function conditionOf(course: OwnCourse, kata: Kata): string | null {
  if (kata.prose === 'analysis') return course.incidents && 'Only the incidents that your course sets earn points.';
  const languages = earningWords(course, kata);
  return languages && `Only ${languages} earns points.`;
}

const withCondition = (standing: RequirementStanding, condition: string | null): RequirementStanding =>
  standing.missing === null || condition === null
    ? standing
    : { ...standing, missing: `${standing.missing} ${condition}` };
