/** Which of a learner's work can earn a homework's points. Pure. */
import { dayMs } from '#contract/time-units.ts';
import type { AttemptItem, WorkItem, WritingItem } from '../standing/work.ts';
import { isUntimed, takesLanguage, type Assignment, type Course } from './course.ts';
import type { Enrolment } from './enrolment.ts';
import { earnsPoints } from './incident-choice.ts';
import { isForfeit } from './keys.ts';
import { remembered } from './remembered.ts';
import { isPast, otherSittings, windowOf, type OwnWindow } from './window.ts';

/** How long after a return a revision still has its text's date. */
const revisionDays = 7;

/** The part of that which differs between learners. */
export interface Scope extends Pick<OwnWindow, 'opensMs' | 'closesMs'> {
  /** The ids of their attempts at the course's exams, which earn only those exams' points. */
  sittings: readonly string[];
  /** Null if this learner cannot be late. */
  dueMs: number | null;
  /** Whether a revision keeps its text's date only within `revisionDays`. Under the rules before releases, it always does. */
  revisionsExpire: boolean;
}

export const scopeOf = (
  assignment: Assignment,
  learner: Enrolment,
  { opensMs, dueMs, closesMs, excused }: OwnWindow = windowOf(assignment, learner),
): Scope => ({
  opensMs,
  closesMs,
  sittings: otherSittings(assignment, learner).map(({ attempt }) => attempt),
  dueMs: excused ? null : dueMs,
  revisionsExpire: !assignment.beforeReleases,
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
  return isInTime(item, work, scope) ? null : 'after-close';
}

/** An instructor may return a text after the close, so a prompt revision has the date of the version that it replaces. */
function isInTime(item: WorkItem, work: readonly WorkItem[], scope: Scope): boolean {
  if (!isPast(scope.closesMs, item.at.getTime())) return true;
  const replaced = replacedVersion(item, work);
  if (replaced === undefined) return false;
  const sinceMs = Math.max(...[replaced, ...replaced.reviews].map(({ at }) => (at <= item.at ? at.getTime() : 0)));
  const isPrompt = !scope.revisionsExpire || item.at.getTime() - sinceMs <= revisionDays * dayMs;
  return isPrompt && isInTime(replaced, work, scope);
}

/** Undefined unless the item is a revision. */
export function replacedVersion(item: WorkItem, work: readonly WorkItem[]): WritingItem | undefined {
  if (item.kind === 'submission') return undefined;
  return work
    .filter((other): other is WritingItem => other.kind === item.kind && other.attempt?.id === item.attempt?.id)
    .filter(({ at, review }) => at < item.at && review.kind !== 'incomplete')
    .toSorted((one, other) => one.at.getTime() - other.at.getTime())
    .at(-1);
}
