/** What a course's assignments ask for, in the completion standard's terms. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import type { Requirement } from '../kata-definition/requirement.ts';
import { isVariant } from '../kata-definition/variants.ts';
import { requiredKatas } from '../standing/required-katas.ts';
import { everyExplanation } from '../standing/standard.ts';
import type { Assignment, Course } from './course.ts';
import { defaultTerms } from './terms.ts';

/** What its points need, besides the sentence under the earlier rules. */
export function requirementOf({ definition, supervised, timed, markedText }: Assignment): Requirement {
  // Without a clock, code needs one pass, and an argument only if its marks earn points.
  const asksMore = timed || markedText !== undefined || definition.languages.length === 0;
  return asksMore && !supervised ? ownRequirement(definition) : onePass(definition);
}

/** Whether the course requires just the completion standard's katas. Learners may then try any other kata too. */
export const followsStandard = ({ assignments }: Pick<Course, 'assignments'>): boolean =>
  requiredKatas.every((slug) => assignments.some(({ kata }) => kata === slug)) &&
  assignments.every((one) => requiredKatas.includes(one.kata) || isOnlyDated(one));

/** Cohorts could give a variant a date before they could choose a course's katas, and that never made it a requirement. */
const isOnlyDated = ({ definition, opens, due, points, supervised, earlier }: Assignment): boolean =>
  earlier?.datesOnly === true &&
  !earlier.locked &&
  isVariant(definition) &&
  points === defaultTerms.points &&
  (opens ?? due) !== null &&
  !supervised;

/** Whether a learner needs the assignment in order to be complete. */
export const isNeeded = (assignment: Assignment, course: Pick<Course, 'assignments'>): boolean =>
  !isOnlyDated(assignment) || !followsStandard(course);

const ownRequirement = (kata: Kata): Requirement =>
  kata.requirement ? { ...kata.requirement, katas: [kata.slug] } : onePass(kata);

/** A kata's requirement, and its sentence if it asks for one. */
export const askedOf = (kata: Kata): Requirement[] =>
  kata.explanation ? [ownRequirement(kata), { ...everyExplanation, katas: [kata.slug] }] : [ownRequirement(kata)];

/** What a course asks of an exam, and of a kata that has no requirement of its own. */
export function onePass({ slug, title }: Kata): Requirement {
  const sentence = 'A pass within the time limit.';
  return { number: 0, demand: 'pass', katas: [slug], title, sentence, plainWords: { title, task: sentence } };
}

/** The kata that a requirement is about. Null for the explanations. */
export const kataOf = ({ demand, katas }: Requirement): string | null => (demand === 'explanations' ? null : katas[0]!);
