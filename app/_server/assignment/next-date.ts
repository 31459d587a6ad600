/** Which of a kata's dates a learner should know now. Pure. */
import type { RequirementStanding } from '../../../content/standing/standing.ts';
import type { KataDates } from './plan.ts';

/** A date as a moment, and as it is said where it was set. */
export interface DateAt {
  /** ms since 1970. */
  atMs: number;
  /** What the cohort's clock shows then. */
  wall: string;
  zone: string;
  /** The cohort's name. */
  cohort: string;
}

/** One cohort's dates of a kata. */
export type CohortDates = Readonly<Record<keyof KataDates, DateAt | null>>;

export type NextDate = {
  kind: 'opens' | 'due' | 'late';
  /** Of a kata that opens later: when it is due after that. */
  due: DateAt | null;
} & DateAt;

const earliest = (dates: readonly (DateAt | null)[]): DateAt | null =>
  dates.filter((one) => one !== null).toSorted((one, other) => one.atMs - other.atMs)[0] ?? null;

/**
 * The earliest date that still concerns a learner of these cohorts. The kata opens with the first of them; from then on it is due when the
 * first of them says so, and late after that.
 */
export function nextDateOf(dates: readonly CohortDates[], nowMs: number): NextDate | null {
  const isOpen = dates.some(({ opens }) => opens === null || opens.atMs <= nowMs);
  const next = earliest(dates.map((one) => one[isOpen ? 'due' : 'opens']));
  if (next === null) return null;
  if (!isOpen) return { kind: 'opens', due: earliest(dates.map(({ due }) => due)), ...next };
  return { kind: next.atMs <= nowMs ? 'late' : 'due', due: null, ...next };
}

/** Whether a learner still has something to hand in for a requirement: what waits for its review is done. */
export const isOwed = ({ have, need, evidence }: RequirementStanding): boolean =>
  have + evidence.filter(({ counting }) => counting.kind === 'waits').length < need;

/** Requirements in the order in which their katas are due: what has no date after that, and what opens later last. */
export function inOrderOfDates(
  requirements: readonly RequirementStanding[],
  dates: Readonly<Record<string, NextDate>>,
): RequirementStanding[] {
  const rank = ({ requirement: { katas } }: RequirementStanding): [number, number] => {
    const date = katas.length === 1 ? dates[katas[0]!] : undefined;
    return date === undefined ? [1, 0] : [date.kind === 'opens' ? 2 : 0, date.atMs];
  };
  return requirements.toSorted((one, other) => {
    const [[group, atMs], [otherGroup, otherAtMs]] = [rank(one), rank(other)];
    return group - otherGroup || atMs - otherAtMs;
  });
}
