/** The steps that a learner climbs in a kata's family. They show progress, and decide nothing. Pure. */
import type { Kata } from '../kata-definition/kata.ts';
import { kataFamily } from '../kata-definition/variants.ts';
import { attemptsOf, isGivenUp } from './evidence.ts';
import { hasAnotherWay, offersAnotherWay, timesInTime } from './fluent.ts';
import type { WorkItem } from './work.ts';

export const stepNames = {
  solved: 'Solved',
  'in-time': 'In time',
  'from-memory': 'From memory',
  'another-way': 'Another way',
} as const;

export interface FamilyStep {
  id: keyof typeof stepNames;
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

/** Takes any member of the family. Leaves out a step that nobody could reach on this site. */
export function familySteps(work: readonly WorkItem[], member: Kata, katas: readonly Kata[]): FamilyStep[] {
  const family = kataFamily(member, katas);
  const kata = family[0]!;
  const steps: FamilyStep[] = [
    { id: 'solved', reached: family.some(({ slug }) => isSolved(work, slug)) },
    { id: 'in-time', reached: family.some((one) => timesInTime(work, one) > 0) },
  ];
  if (kata.languages.length > 0)
    steps.push({ id: 'from-memory', reached: family.some(({ slug }) => isRemembered(work, slug)) });
  if (offersAnotherWay(kata, katas)) steps.push({ id: 'another-way', reached: hasAnotherWay(work, kata, katas) });
  return steps;
}

/** The steps that the family would lack without the attempt with this id. */
export function stepsReachedBy(
  attempt: string,
  work: readonly WorkItem[],
  member: Kata,
  katas: readonly Kata[],
): FamilyStep['id'][] {
  const others = work.filter((item) => item.attempt?.id !== attempt);
  const without = familySteps(others, member, katas);
  return familySteps(work, member, katas)
    .filter(({ reached }, index) => reached && !without[index]!.reached)
    .map(({ id }) => id);
}
