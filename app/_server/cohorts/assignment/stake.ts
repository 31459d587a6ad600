/** A learner's grade for one kata in one cohort, as their own pages get it. Pure. */
import { findKata } from '#content/catalogue.ts';
import type { Adjustment } from '#content/course/enrolment.ts';
import { owesWork, type Grade } from '#content/course/grade.ts';
import type { Shares } from '#content/course/shares.ts';
import type { AttemptItem } from '#content/standing/work.ts';
import { dayMs } from '#contract/time-units.ts';
import { earningWords } from './earning-languages.ts';
import { examStakeOf, type ExamStake } from './exam-stake.ts';
import type { DateAt } from './next-date.ts';
import type { OwnCourse } from './own-course.ts';

/** An adjustment that is in force. */
export interface InForce {
  /** Null during an attempt from memory or an exam, because it may describe earlier work. */
  reason: string | null;
}

export interface Stake extends Pick<
  Grade,
  'kata' | 'points' | 'outOf' | 'state' | 'missing' | 'lateness' | 'movedMinutes'
> {
  cohortId: string;
  /** The cohort's name. Null for a learner with only one. */
  cohort: string | null;
  /** Null without partial credit. */
  shares: Pick<Shares, 'held' | 'stages'> | null;
  /** "TypeScript or Python". Null if every language earns the points. */
  languages: string | null;
  /** The learner's own. An exam has a window instead. */
  due: DateAt | null;
  /** Whether some of the work that the due time covers is not submitted yet. */
  owed: boolean;
  adjustedPoints: InForce | null;
  adjustedDue: InForce | null;
  /** Whether points still depend on an ordinary attempt with a clock. `urgent`: they are due within a day, or overdue. */
  clock: 'needless' | 'needed' | 'urgent';
  /** Null unless only an exam earns the points. */
  exam: ExamStake | null;
  /** When the server read it, in ms since 1970. */
  readMs: number;
}

interface Reader {
  /** Whether they learn in several cohorts. */
  inSeveral: boolean;
  attempts: readonly AttemptItem[];
  nowMs: number;
}

export function stakeOf(grade: Grade, course: OwnCourse, { inSeveral, attempts, nowMs }: Reader): Stake {
  const { kata, points, outOf, state, missing, lateness, movedMinutes, shares, adjustments } = grade;
  const exam = examStakeOf(grade, course, nowMs);
  const hidden =
    exam?.state === 'due' ||
    exam?.state === 'running' ||
    attempts.some((one) => one.kata === kata && one.mode === 'from-memory' && one.end === null);
  const inForce = (latest: Adjustment | undefined) => (latest ? { reason: hidden ? null : latest.reason } : null);
  return {
    kata,
    points,
    outOf,
    state,
    missing,
    lateness,
    movedMinutes,
    cohortId: course.enrolment.cohortId,
    cohort: inSeveral ? course.cohort : null,
    shares: shares && { held: shares.held, stages: shares.stages },
    languages: earningWords(course, findKata(kata)!),
    due: exam ? null : course.terms.get(kata)!.due,
    owed: owesWork(grade, nowMs),
    // A resit will replace them.
    adjustedPoints:
      exam?.isResit && exam.state !== 'sat' ? null : inForce(adjustments.findLast((one) => one.points !== null)),
    adjustedDue: exam ? null : inForce(adjustments.findLast((one) => one.dueMs !== null)),
    clock: exam ? 'needless' : clockOf(grade, nowMs),
    exam,
    readMs: nowMs,
  };
}

function clockOf({ points, outOf, adjusted, state, dueMs, excused }: Grade, nowMs: number): Stake['clock'] {
  if (points >= outOf || adjusted !== 'no' || state !== 'open') return 'needless';
  return dueMs !== null && !excused && dueMs - nowMs < dayMs ? 'urgent' : 'needed';
}

/** A kata that is worth nothing has no points to show, unless an instructor gave it some. An exam always shows. */
export const isWorthShowing = ({ points, outOf, exam }: Stake): boolean => outOf > 0 || points > 0 || exam !== null;
