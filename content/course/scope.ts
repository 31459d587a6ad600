/** Which of a learner's work can earn a homework's points. Pure. */
import type { AttemptItem, WorkItem } from '../standing/work.ts';
import { isUntimed, takesLanguage, type Assignment, type Course } from './course.ts';
import type { Enrolment } from './enrolment.ts';
import { earnsPoints } from './incident-choice.ts';
import { isForfeit } from './keys.ts';
import { remembered } from './remembered.ts';
import { isPast, otherSittings, windowOf, type OwnWindow } from './window.ts';

/** The part of that which differs between learners. */
export interface Scope extends Pick<OwnWindow, 'opensMs' | 'closesMs'> {
  /** The ids of their attempts at the course's exams, which earn only those exams' points. */
  sittings: readonly string[];
  /** Later work earns only the assignment's percentage. Absent if it has none, or this learner cannot be late. */
  reducedAfterMs?: number | undefined;
}

export const scopeOf = (
  assignment: Assignment,
  learner: Enrolment,
  { opensMs, dueMs, closesMs, excused }: OwnWindow = windowOf(assignment, learner),
): Scope => ({
  opensMs,
  closesMs,
  sittings: otherSittings(assignment, learner).map(({ attempt }) => attempt),
  reducedAfterMs: assignment.latePercent === null || excused ? undefined : (dueMs ?? undefined),
});

export type Scopes = readonly (Scope | null)[];

/** A learner's window and scope in each assignment. An exam's are null. */
interface Homework {
  windows: readonly (OwnWindow | null)[];
  /** Equal scopes are the same array, because `remembered` compares its arguments by identity. */
  scopes: Scopes;
}

/** Most of a class has the usual dates, and shares one answer. */
export const homeworkOf = (course: Course, learner: Enrolment): Homework =>
  isUsual(learner) ? usualHomework(course, learner) : ownHomework(learner, course);

const isUsual = ({ windows, granted, excused, sittings, extra }: Enrolment): boolean =>
  windows.length + granted.length + excused.length + sittings.length + extra.percent + extra.minutes === 0;

const knownScopes = remembered((_: Course) => new Map<string, Scopes>());

const ownHomework = remembered((learner: Enrolment, course: Course): Homework => {
  const windows = course.assignments.map((one) => (one.supervised ? null : windowOf(one, learner)));
  const scopes = windows.map((window, index) => window && scopeOf(course.assignments[index]!, learner, window));
  const known = knownScopes(course);
  const key = JSON.stringify(scopes);
  if (!known.has(key)) known.set(key, scopes);
  return { windows, scopes: known.get(key)! };
});

const usual = new WeakMap<Course, Homework>();
const usualHomework = (course: Course, learner: Enrolment): Homework =>
  usual.get(course) ?? usual.set(course, ownHomework(learner, course)).get(course)!;

/** The kata's work in the assignment's languages, or on the course's incidents and without their keys, of any date. */
export function ofAssignment(work: readonly WorkItem[], assignment: Assignment, course: Course): WorkItem[] {
  const own = work.filter(
    (item) =>
      item.kata === assignment.kata &&
      (item.kind === 'submission'
        ? takesLanguage(assignment, item.language)
        : !isForfeit(item, assignment) && (item.incident === null || earnsPoints(course, item.incident))),
  );
  return isUntimed(assignment) ? own.map(withoutClock) : own;
}

/**
 * Homework without a clock takes an item as if it had a timed attempt to itself, which began just then and has no limit.
 * The standard's rules then count practice, overtime and given-up attempts, and an opening applies to the item's own time.
 */
export function withoutClock<Item extends WorkItem>(item: Item): Item {
  if (item.attempt === null) return item;
  const { mode, end } = item.attempt;
  const attempt: AttemptItem = {
    ...item.attempt,
    mode: mode === 'practice' ? 'timed' : mode,
    end: end === 'abandoned' ? 'handed-in' : end,
    startedAt: item.at,
    deadlineAt: null,
    standardDeadlineAt: null,
  };
  return { ...item, attempt };
}

export const inScope = (work: readonly WorkItem[], scope: Scope): WorkItem[] =>
  work.filter((item) => outsideOf(item, work, scope) === null);

type Outside = 'in-exam' | 'early' | 'after-close';

/** Why an item is out of scope. Null if it counts. No other dates could make an exam's work count. */
export function outsideOf(item: WorkItem, work: readonly WorkItem[], scope: Scope): Outside | null {
  if (item.attempt === null) return null;
  if (scope.sittings.includes(item.attempt.id)) return 'in-exam';
  if (item.attempt.startedAt.getTime() < (scope.opensMs ?? -Infinity)) return 'early';
  const isInTime = ({ at }: WorkItem): boolean => !isPast(scope.closesMs, at.getTime());
  // An instructor may return a text after the close, so a revision has the date of its first version.
  return isInTime(item) || work.some((other) => isVersionOf(item, other) && isInTime(other)) ? null : 'after-close';
}

const isVersionOf = (item: WorkItem, other: WorkItem): boolean =>
  other.kind !== 'submission' &&
  other.kind === item.kind &&
  other.attempt?.id === item.attempt?.id &&
  other.review.kind !== 'incomplete';
