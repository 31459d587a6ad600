/** The marks that a learner reaches in a kata's family. They show progress, and decide nothing. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { kataFamily } from '../kata-definition/variants.ts';
import { attemptsOf, isGivenUp } from './evidence.ts';
import { hasAnotherWay, offersAnotherWay, timesInTime } from './fluent.ts';
import type { WorkItem } from './work.ts';

export const familyMarkNames = {
  solved: 'Solved',
  'in-time': 'In time',
  'from-memory': 'From memory',
  'another-way': 'Another way',
} as const;

export interface FamilyMark {
  id: keyof typeof familyMarkNames;
  reached: boolean;
}

/** Whether the kata has a pass or an accepted analysis, in any mode and at any time. */
export const isSolved = (work: readonly WorkItem[], kata: string): boolean =>
  work.some((item) => item.kata === kata && isSuccess(item));

/** Whether the item solves its kata. */
export const isSuccess = (item: WorkItem): boolean =>
  item.attempt !== null &&
  !isGivenUp(item.attempt) &&
  (item.kind === 'submission'
    ? item.outcome === 'passed'
    : item.kind === 'analysis' && item.review.kind === 'accepted');

const isRemembered = (work: readonly WorkItem[], kata: string): boolean =>
  attemptsOf(work, kata).some(({ attempt, counting }) => attempt.mode === 'from-memory' && counting.kind === 'counts');

/** Takes any member of the family. Leaves out a mark that nobody could reach on this site. */
export function familyMarks(work: readonly WorkItem[], member: Kata, katas: readonly Kata[]): FamilyMark[] {
  const family = kataFamily(member, katas);
  const kata = family[0]!;
  const marks: FamilyMark[] = [
    { id: 'solved', reached: family.some(({ slug }) => isSolved(work, slug)) },
    { id: 'in-time', reached: family.some((one) => timesInTime(work, one) > 0) },
  ];
  if (kata.languages.length > 0)
    marks.push({ id: 'from-memory', reached: family.some(({ slug }) => isRemembered(work, slug)) });
  if (offersAnotherWay(kata, katas)) marks.push({ id: 'another-way', reached: hasAnotherWay(work, kata, katas) });
  return marks;
}

/** The marks that the family would lack without the attempt with this id. */
export function marksReachedBy(
  attempt: string,
  work: readonly WorkItem[],
  member: Kata,
  katas: readonly Kata[],
): FamilyMark['id'][] {
  const others = work.filter((item) => item.attempt?.id !== attempt);
  const without = familyMarks(others, member, katas);
  return familyMarks(work, member, katas)
    .filter(({ reached }, index) => reached && !without[index]!.reached)
    .map(({ id }) => id);
}
