/** When homework opens, is due and closes for one learner, and whether they were late. Pure. */
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Assignment, Dates } from './course.ts';
import type { Enrolment, Granted, Sitting } from './enrolment.ts';
import { datesWith, settled, type Times } from './other-dates.ts';

/** Work earns points if its attempt began at `opensMs` or later, and it was submitted before the close. */
export interface OwnWindow extends Dates {
  /** How far extra and granted minutes have moved the due time. */
  movedMinutes: number;
  excused: boolean;
  /** Whether an instructor gave this very learner a due time. */
  isPersonal: boolean;
}

/** `overdue`: the work for points is still missing. `late`: it was submitted, but some of it after the due time. */
export type Lateness = 'not-late' | 'overdue' | 'late' | 'excused';

/** The dates of other-dates.ts, with the learner's extra minutes on top. exam.ts does the same for an exam. */
export function windowOf(assignment: Assignment, learner: Enrolment): OwnWindow {
  const { id, earlier } = assignment;
  const others = learner.windows.filter((one) => one.assignment === id);
  const limiting = ({ opensMs, dueMs, closesMs }: Dates): Times<number> =>
    earlier ? { opens: null, due: dueMs, closes: null } : { opens: opensMs, due: dueMs, closes: closesMs };
  const limits = others.map((one) => ({ ...one, ...limiting(one) }));
  const { opens, due, closes } = settled(datesWith(limiting(assignment), limits));
  const moved = (setMs: number): number => setMs + minutesFor(assignment, opens, setMs, learner) * minuteMs;

  const dueMs = due && moved(due);
  return {
    opensMs: opens,
    dueMs,
    closesMs: closes && moved(closes),
    movedMinutes: dueMs === null ? 0 : (dueMs - due!) / minuteMs,
    excused: learner.excused.includes(id),
    isPersonal: others.some((one) => one.isPersonal && one.dueMs !== null),
  };
}

/** An exam that became homework keeps its own sittings, as ordinary attempts. */
export const otherSittings = ({ id }: Assignment, learner: Enrolment): Sitting[] =>
  learner.sittings.filter(({ assignment }) => assignment !== id);

/** The most that one attempt gets. A sum would let a learner with extra time move the date by starting again. */
function minutesFor(assignment: Assignment, opensMs: number | null, setMs: number, learner: Enrolment): number {
  const { kata, definition } = assignment;
  const extra = extraMinutesOf(learner.extra, definition.limitMinutes);
  const granted = learner.granted.filter((one) => one.kata === kata && isOfCohort(one, learner));
  if (granted.length === 0) return extra;

  const sittings = otherSittings(assignment, learner);
  const perAttempt = [...Map.groupBy(granted, ({ startedMs }) => startedMs)].map(([startedMs, grants]) => {
    // An attempt that cannot earn these points moves no date.
    if (startedMs < (opensMs ?? -Infinity) || sittings.some((one) => one.startedMs === startedMs)) return 0;
    const minutes = grants.reduce((sum, one) => sum + one.minutes, 0);
    // An attempt that is late even with them must not excuse an earlier one.
    return startedMs <= setMs + minutes * minuteMs ? minutes : 0;
  });
  return Math.max(extra, ...perAttempt);
}

const isOfCohort = ({ atMs, cohortIds }: Granted, { cohortId, joinedMs, leftMs }: Enrolment): boolean =>
  atMs >= joinedMs && atMs < (leftMs ?? Infinity) && (cohortIds?.includes(cohortId) ?? true);

/** Homework's due time or close names a minute, and work during that minute is in time: 23:59 means "before midnight". */
export const isPast = (limitMs: number | null, atMs: number): boolean => limitMs !== null && atMs >= limitMs + minuteMs;

export function latenessOf(
  submittedMs: number | null,
  { dueMs, excused }: Pick<OwnWindow, 'dueMs' | 'excused'>,
  nowMs: number,
): Lateness {
  if (!isPast(dueMs, submittedMs ?? nowMs)) return 'not-late';
  if (excused) return 'excused';
  return submittedMs === null ? 'overdue' : 'late';
}
