/** Turns a cohort's course into the requirements that its pages measure. Pure. */
import { findKata, variants } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import type { Requirement } from '../kata-definition/requirement.ts';
import { requiredKatas } from '../standing/required-katas.ts';
import { standard } from '../standing/standard.ts';
import { usualTerms, type Course, type SetKata } from './course.ts';

export interface Syllabus {
  course: Course;
  /** Whether `requirements` are those of the completion standard. Learners may then try any other kata too. */
  isStandard: boolean;
  /** A learner who meets them all is complete. */
  requirements: readonly Requirement[];
  /** The variants that the pages show, although they count for nothing. */
  optional: readonly Requirement[];
}

const everyExplanation = standard.find(({ demand }) => demand === 'explanations')!;

export function syllabusOf(course: Course): Syllabus {
  if (isStandard(course)) return { course, isStandard: true, requirements: standard, optional: variants.map(onePass) };
  const katas = course.katas.map(({ kata }) => findKata(kata)!);
  const explained = katas.flatMap(({ slug, explanation }) => (explanation ? slug : []));
  const requirements = [
    ...katas.map((kata) => (kata.requirement ? { ...kata.requirement, katas: [kata.slug] } : onePass(kata))),
    ...(explained.length > 0 ? [{ ...everyExplanation, katas: explained }] : []),
  ];
  const numbered = requirements.map((requirement, index) => ({ ...requirement, number: index + 1 }));
  return { course, isStandard: false, requirements: numbered, optional: [] };
}

/** Cohorts could give a variant a date before they could set katas, and that never made it a requirement. */
function isStandard(course: Course): boolean {
  const isOnlyDated = ({ opens, due, locked, points }: SetKata): boolean =>
    course.datesOnly && points === usualTerms.points && (opens ?? due) !== null && !locked;
  return (
    requiredKatas.every((slug) => course.katas.some(({ kata }) => kata === slug)) &&
    course.katas.every((set) => requiredKatas.includes(set.kata) || isOnlyDated(set))
  );
}

/** What a course asks of a kata that has no requirement of its own. */
export function onePass({ slug, title, shortTitle }: Kata): Requirement {
  const sentence = 'A pass within the time limit.';
  const column = { id: slug, title: shortTitle };
  return { number: 0, demand: 'pass', katas: [slug], title, sentence, column, plainWords: { title, task: sentence } };
}

/** The kata that a requirement is about. Null for the explanations, even if only one is set. */
export const kataOf = ({ demand, katas }: Requirement): string | null => (demand === 'explanations' ? null : katas[0]!);
