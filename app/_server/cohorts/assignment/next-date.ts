/** Picks the date of a kata that matters to a learner now. Pure. */
import type { DateName } from '#content/course/terms.ts';
import type { Lateness } from '#content/course/window.ts';
import type { RequirementStanding } from '#content/standing/standing.ts';
import { earliest, type DateAt } from '#domain/work/access/own-courses.ts';
import type { OwnGrade } from './own-grade.ts';

/** How a learner stands with one homework's dates. */
export type DatedWork = Pick<OwnGrade, DateName | 'phase' | 'owed' | 'lateness'>;

export type NextDate = {
  /** `late`: work is still missing. `opens` and `locked` hold the opening, `closed` the close, and the others the due date. */
  kind: 'opens' | 'locked' | 'due' | 'late' | 'submitted-late' | 'excused' | 'was-due' | 'closed';
  /** The due date of a kata that has not opened yet. */
  due: DateAt | null;
  /** The close, while work is owed. */
  closes: DateAt | null;
} & DateAt;

/**
 * The earliest date that still concerns a learner in a kata's assignments: missing work first, then work ahead, then
 * what is past mending. `lock` is the end of the kata's lock, if it has one.
 */
export function pickNextDate(all: readonly DatedWork[], lock: DateAt | null, nowMs: number): NextDate | null {
  const owed = all.filter((one) => one.owed);
  const ahead = owed.filter(({ lateness }) => lateness === 'not-late');
  const due = earliest(ahead.map((one) => one.due));
  if (lock !== null) return { kind: 'locked', due, closes: null, ...lock };

  const first = (kind: NextDate['kind'], some: readonly DatedWork[], name: DateName) => {
    const date = earliest(some.map((one) => one[name]));
    const work = some.find((one) => one[name] === date);
    if (!date || !work) return null;
    const closes = work.owed ? work.closes : null;
    return { kind, due: kind === 'opens' ? work.due : null, closes, ...date };
  };
  const that = (lateness: Lateness) => all.filter((one) => one.lateness === lateness);
  const [closed, late] = [true, false].map((is) => that('overdue').filter(({ phase }) => (phase === 'closed') === is));
  const hasOpened = owed.some(({ opens }) => opens === null || opens.atMs <= nowMs);
  return (
    first('opens', hasOpened ? [] : ahead, 'opens') ??
    first('late', late!, 'due') ??
    first('due', ahead, 'due') ??
    first('submitted-late', that('late'), 'due') ??
    first('excused', that('excused'), 'due') ??
    first('closed', closed!, 'closes')
  );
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
    // Late work loses no more until its close, so work that is due by then comes first.
    if (date?.kind === 'late' && date.closes) return [0, date.closes.atMs + 1];
    if (date === undefined || date.kind === 'closed') return [1, 0];
    return [date.kind === 'opens' || date.kind === 'locked' ? 2 : 0, date.atMs];
  };
  return requirements.toSorted((one, other) => {
    const [group, atMs] = rank(one);
    const [otherGroup, otherAtMs] = rank(other);
    return group - otherGroup || atMs - otherAtMs;
  });
}
