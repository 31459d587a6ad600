/** Turns a cohort's course into the requirements that its pages measure. Pure. */
import { findKata } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import type { Requirement } from '../kata-definition/requirement.ts';
import { isVariant } from '../kata-definition/variants.ts';
import { requiredKatas } from '../standing/required-katas.ts';
import { everyExplanation } from '../standing/standard.ts';
import { usualTerms, type Course, type SetKata } from './course.ts';

export interface Syllabus {
  course: Course;
  /** Whether it requires just the completion standard's katas. Learners may then try any other kata too. */
  isStandard: boolean;
  /** What each set kata asks for besides its sentence, in the course's order. */
  set: readonly Requirement[];
  /** Those of them that a learner needs in order to be complete. */
  requirements: readonly Requirement[];
}

export function syllabusOf(course: Course): Syllabus {
  const set = course.katas.map(({ kata: slug, exam }) => {
    const kata = findKata(slug)!;
    return exam ? onePass(kata) : requirementOf(kata);
  });
  const isStandard = followsStandard(course);
  const requirements = isStandard ? set.filter(({ katas }) => requiredKatas.includes(katas[0]!)) : set;
  return { course, isStandard, set, requirements };
}

/** Cohorts could give a variant a date before they could set katas, and that never made it a requirement. */
function followsStandard(course: Course): boolean {
  const isOnlyDated = ({ kata, opens, due, locked, points, exam }: SetKata): boolean =>
    course.datesOnly &&
    isVariant(findKata(kata)!) &&
    points === usualTerms.points &&
    (opens ?? due) !== null &&
    !locked &&
    !exam;
  return (
    requiredKatas.every((slug) => course.katas.some(({ kata }) => kata === slug)) &&
    course.katas.every((set) => requiredKatas.includes(set.kata) || isOnlyDated(set))
  );
}

const requirementOf = (kata: Kata): Requirement =>
  kata.requirement ? { ...kata.requirement, katas: [kata.slug] } : onePass(kata);

/** All that a set kata's points need outside an exam: its requirement, and its sentence if it asks for one. */
export const askedOf = (kata: Kata): Requirement[] =>
  kata.explanation ? [requirementOf(kata), { ...everyExplanation, katas: [kata.slug] }] : [requirementOf(kata)];

/** What a course asks of an exam, and of a kata that has no requirement of its own. */
export function onePass({ slug, title }: Kata): Requirement {
  const sentence = 'A pass within the time limit.';
  return { number: 0, demand: 'pass', katas: [slug], title, sentence, plainWords: { title, task: sentence } };
}

/** The kata that a requirement is about. Null for the explanations. */
export const kataOf = ({ demand, katas }: Requirement): string | null => (demand === 'explanations' ? null : katas[0]!);
