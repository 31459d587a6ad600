/** Picks the date of a kata that matters to a learner now. Pure. */
import type { RequirementStanding } from '../../../content/standing/standing.ts';
import type { KataDates } from './plan.ts';

/** A date, both as an instant and as the cohort's wall-clock time. */
export interface DateAt {
  /** ms since 1970. */
  atMs: number;
  /** The time in the cohort's zone. */
  wall: string;
  zone: string;
  /** The cohort's name. */
  cohort: string;
}

/** One cohort's dates for a kata. */
export type CohortDates = Readonly<Record<keyof KataDates, DateAt | null>>;

export type NextDate = {
  kind: 'opens' | 'due' | 'late';
  /** The due date of a kata that has not opened yet. */
  due: DateAt | null;
} & DateAt;

const earliest = (dates: readonly (DateAt | null)[]): DateAt | null =>
  dates.filter((one) => one !== null).toSorted((one, other) => one.atMs - other.atMs)[0] ?? null;

/**
 * The earliest date that still concerns a learner in these cohorts. The kata opens at the earliest opening date. It is
 * then due at the earliest due date, and late after that.
 */
export function nextDateOf(dates: readonly CohortDates[], nowMs: number): NextDate | null {
  const isOpen = dates.some(({ opens }) => opens === null || opens.atMs <= nowMs);
  const next = earliest(dates.map((one) => one[isOpen ? 'due' : 'opens']));
  if (next === null) return null;
  if (!isOpen) return { kind: 'opens', due: earliest(dates.map(({ due }) => due)), ...next };
  return { kind: next.atMs <= nowMs ? 'late' : 'due', due: null, ...next };
}

/** Sorts requirements by their katas' due dates. Katas without a date follow, and those that open later come last. */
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
