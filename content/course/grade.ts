/** A learner's grade in each set kata. Every page, file, command and API answer takes it from here. Pure. */
import { findKata } from '../catalogue.ts';
import { forCohort, type Stay } from '../standing/cohort-count.ts';
import type { WorkItem } from '../standing/work.ts';
import { adjustmentsOf } from './adjustments.ts';
import { creditsOf, type Credit } from './credit.ts';
import { dueOf, latenessOf, type DatedCourse, type Due, type Lateness } from './due.ts';
import type { Adjustment, Enrolment } from './enrolment.ts';
import { examCreditOf, type ExamBasis } from './exam-credit.ts';
import { roundPoints } from './points.ts';
import { remembered } from './remembered.ts';

/** The points, and what they rest on. */
export interface Grade extends Omit<Credit, 'sharedMs'>, Due {
  /** What an instructor has set, or else what the work earns. */
  points: number;
  /** Whether an instructor has set them. `overtaken`: the work has since come to earn more, but they stand. */
  adjusted: 'no' | 'yes' | 'overtaken';
  /** Oldest first. The latest points and the latest due time count. */
  adjustments: readonly Adjustment[];
  /** An exam is never late. */
  lateness: Lateness;
  /** Set if the kata is an exam. */
  exam?: ExamBasis | undefined;
  /** Set if the cohort holds only this learner's exams, and this is none. The other fields then tell nothing. */
  hidden?: true | undefined;
}

/** One grade per set kata, in the course's order. `work` is the learner's own: this picks what the cohort counts. */
export function gradesOf(work: readonly WorkItem[], course: DatedCourse, learner: Enrolment, nowMs: number): Grade[] {
  return credited(countedIn(work, learner), course).map((ordinary, index) => {
    const terms = course.katas[index]!;
    if (learner.examsOnly && !terms.exam) return hiddenGrade(ordinary);
    const examined = terms.exam && examCreditOf(work, terms, course, learner, nowMs);
    const credit = examined ?? ordinary;
    const adjustments = adjustmentsOf(credit, learner);
    const set = adjustments.findLast(({ points }) => points !== null);
    const due = dueOf(credit.kata, course, learner);
    const points = set?.points ?? credit.earned;
    const earnedThen = roundPoints(credit.outOf * (set?.fraction ?? 0));
    const adjusted = set === undefined ? 'no' : credit.earned > Math.max(earnedThen, points) ? 'overtaken' : 'yes';
    // Spreading `credit` and `due` would cost a large cohort's page more than the rest of this function.
    return {
      kata: credit.kata,
      outOf: credit.outOf,
      earned: credit.earned,
      state: credit.state,
      missing: credit.missing,
      shares: credit.shares,
      metMs: credit.metMs,
      submittedMs: credit.submittedMs,
      dueMs: due.dueMs,
      movedMinutes: due.movedMinutes,
      excused: due.excused,
      points,
      adjusted,
      adjustments,
      lateness: examined ? 'not-late' : latenessOf(gradedMs(credit, set), due, nowMs),
      pending: set && !examined ? undefined : credit.pending,
      exam: examined?.exam,
    };
  });
}

/** Holds a kata's place among the grades of a learner who shares only their exams. */
export const hiddenGrade = ({ kata, outOf }: Pick<Grade, 'kata' | 'outOf'>): Grade => ({
  kata,
  outOf,
  earned: 0,
  state: 'open',
  missing: [],
  shares: null,
  metMs: null,
  submittedMs: null,
  dueMs: null,
  movedMinutes: 0,
  excused: false,
  points: 0,
  adjusted: 'no',
  adjustments: [],
  lateness: 'not-late',
  hidden: true,
});

/**
 * When the work behind the points arrived, which decides lateness. Null while it is missing. Once an instructor has set
 * the points, nothing is missing, and later work makes nobody late.
 */
function gradedMs({ submittedMs, sharedMs }: Credit, set: Adjustment | undefined): number | null {
  const atMs = submittedMs ?? sharedMs;
  return set && (atMs === null || atMs > set.atMs) ? -Infinity : atMs;
}

/** Whether the due time still asks for work. Once it has passed, shares or adjusted points settle that. */
export const owesWork = (grade: Grade, nowMs: number): boolean =>
  grade.exam
    ? grade.exam.state !== 'sat' && grade.exam.state !== 'missed'
    : grade.submittedMs === null && grade.lateness === latenessOf(null, grade, nowMs);

const credited = remembered(creditsOf);
const counted = remembered((work: readonly WorkItem[], cohortId: string, joinedMs: number, leftMs: number | null) =>
  forCohort(work, { cohortId, joinedMs, leftMs }),
);

/** As `forCohort`, but unchanged work gives the same array again. */
export const countedIn = (
  work: readonly WorkItem[],
  learner: Stay & Pick<Enrolment, 'examsOnly'>,
): readonly WorkItem[] => (learner.examsOnly ? [] : counted(work, learner.cohortId, learner.joinedMs, learner.leftMs));

export const titleOf = ({ kata }: { kata: string }): string => findKata(kata)!.title;
