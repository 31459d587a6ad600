/** Picks the date of a kata that matters to a learner now. Pure. */
import type { Lateness } from '#content/course/window.ts';
import type { RequirementStanding } from '#content/standing/standing.ts';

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
export type CohortDates = Readonly<Record<'opens' | 'due', DateAt | null>>;

/** How a learner stands with those dates. `owed`: some of the work is not submitted yet. */
export interface DatedWork extends CohortDates {
  owed: boolean;
  lateness: Lateness;
}

export type NextDate = {
  /** `late`: work is still missing. `opens` and `locked` hold the opening date, and the others the due date. */
  kind: 'opens' | 'locked' | 'due' | 'late' | 'submitted-late' | 'excused';
  /** The due date of a kata that has not opened yet. */
  due: DateAt | null;
} & DateAt;

export const earliest = (dates: readonly (DateAt | null)[]): DateAt | null =>
  dates.filter((one) => one !== null).toSorted((one, other) => one.atMs - other.atMs)[0] ?? null;

/** Whether any of these cohorts has opened the kata. */
export const hasOpened = (dates: readonly CohortDates[], nowMs: number): boolean =>
  dates.some(({ opens }) => opens === null || opens.atMs <= nowMs);

/**
 * The earliest date that still concerns a learner in these cohorts: missing work first, then work ahead, then lateness
 * that is past mending. `lock` is the end of the kata's lock, if it has one.
 */
export function nextDateOf(all: readonly DatedWork[], lock: DateAt | null, nowMs: number): NextDate | null {
  const ahead = all.filter(({ owed, lateness }) => owed && lateness === 'not-late');
  const dueOf = (some: readonly DatedWork[]) => earliest(some.map(({ due }) => due));
  const dueIf = (wanted: Lateness) => dueOf(all.filter(({ lateness }) => lateness === wanted));
  if (lock !== null) return { kind: 'locked', due: dueOf(ahead), ...lock };
  const opens = hasOpened(all, nowMs) ? null : earliest(ahead.map((one) => one.opens));
  if (opens !== null) return { kind: 'opens', due: dueOf(ahead), ...opens };
  const dates = [
    ['late', dueIf('overdue')],
    ['due', dueOf(ahead)],
    ['submitted-late', dueIf('late')],
    ['excused', dueIf('excused')],
  ] as const;
  return dates.flatMap(([kind, date]) => (date === null ? [] : { kind, due: null, ...date }))[0] ?? null;
}

/** Sorts requirements by their katas' due dates. Katas without a date follow, and those that open later come last. */
export function inOrderOfDates(
  requirements: readonly RequirementStanding[],
  dates: Readonly<Record<string, NextDate>>,
): RequirementStanding[] {
  const rank = ({ requirement: { katas }, clock }: RequirementStanding): [number, number] => {
    const date = katas.length === 1 ? dates[katas[0]!] : undefined;
    // Work that can still just be in time comes before work that is late already.
    if (date?.kind === 'due' && clock === 'urgent') return [-1, date.atMs];
    return date === undefined ? [1, 0] : [date.kind === 'opens' || date.kind === 'locked' ? 2 : 0, date.atMs];
  };
  return requirements.toSorted((one, other) => {
    const [group, atMs] = rank(one);
    const [otherGroup, otherAtMs] = rank(other);
    return group - otherGroup || atMs - otherAtMs;
  });
}
