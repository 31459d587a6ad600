/** A learner's grade in each assignment. Every page, file, command and API answer takes it from here. Pure. */
import { forCohort, type Stay } from '../standing/cohort-count.ts';
import type { WorkItem } from '../standing/work.ts';
import { isUntimed, type Course } from './course.ts';
import { homeworkCredit, type Credit } from './credit.ts';
import { gradeAdjustments, isExempt, type Adjustment, type Enrolment } from './enrolment.ts';
import { examCreditOf, type ExamBasis } from './exam-credit.ts';
import { examOf, type OwnExam } from './exam.ts';
import { roundPoints } from './points.ts';
import { withRegrades, type Regraded } from './regraded.ts';
import { remembered } from './remembered.ts';
import { homeworkOf, type Scopes } from './scope.ts';
import { isPast, latenessOf, type Lateness, type OwnWindow } from './window.ts';

/** What a grade is for. */
export interface Graded {
  /** The assignment's id, and below it its kata, its title and its worth. */
  assignment: string;
  kata: string;
  title: string;
  outOf: number;
}

/** The points, and what they rest on. The window is the learner's own. */
export interface Grade extends Graded, Omit<Credit, 'sharedMs'>, OwnWindow {
  /** What an instructor has set, or else what the work earns. */
  points: number;
  /** Set if the assignment counts neither in this learner's total nor in its maximum. `points` is then 0, but no score. */
  exempt?: true | undefined;
  /** Set if it is homework that counts any pass in its window. */
  untimed?: true | undefined;
  /** Whether an instructor has set them. `overtaken`: the work has since come to earn more, but they stand. */
  adjusted: 'no' | 'yes' | 'overtaken';
  /** Oldest first. The latest points count. */
  adjustments: readonly Adjustment[];
  /** An exam is never late. */
  lateness: Lateness;
  /** Set if the assignment is supervised. */
  exam?: ExamBasis | undefined;
  /** Set if the cohort holds only this learner's exams, and this is none. The other fields then tell nothing. */
  hidden?: true | undefined;
  /** Set if the assignment's regrade has changed what the work earns. */
  regraded?: Regraded | undefined;
}

/** One grade per assignment, in the course's order. `work` is the learner's own: this picks what the cohort counts. */
export const gradesOf = (work: readonly WorkItem[], course: Course, learner: Enrolment, nowMs: number): Grade[] =>
  withRegrades(work, learner.regraded, (seen) => gradesFor(seen, course, learner, nowMs));

function gradesFor(work: readonly WorkItem[], course: Course, learner: Enrolment, nowMs: number): Grade[] {
  const { windows, scopes } = homeworkOf(course, learner);
  const credits = homeworkCredits(countedIn(work, learner), course, scopes);

  return course.assignments.map((assignment, index) => {
    const { id, kata, title, points: outOf, supervised } = assignment;
    if (learner.examsOnly && !supervised) return hiddenGrade({ assignment: id, kata, title, outOf });
    const exam = supervised ? examOf(assignment, learner, nowMs) : undefined;
    const examined = exam && examCreditOf(work, exam, learner, nowMs);
    const credit = examined ?? credits[index]!;
    const window = exam ? examWindowOf(exam) : windows[index]!;

    const adjustments = gradeAdjustments({ assignment: id, outOf, exam: examined?.exam }, learner);
    const exempt = (adjustments.length > 0 && isExempt(id, learner)) || undefined;
    const set = exempt ? undefined : adjustments.findLast(({ points }) => points !== null);
    const points = exempt ? 0 : (set?.points ?? credit.earned);
    const earnedThen = roundPoints(outOf * (set?.fraction ?? 0));
    const adjusted = set === undefined ? 'no' : credit.earned > Math.max(earnedThen, points) ? 'overtaken' : 'yes';
    // Spreading `credit` and `window` would cost a large cohort's page more than the rest of this function.
    return {
      assignment: id,
      kata,
      title,
      outOf,
      earned: credit.earned,
      state: credit.state,
      missing: exempt ? [] : credit.missing,
      shares: credit.shares,
      marked: credit.marked,
      late: credit.late,
      metMs: credit.metMs,
      submittedMs: credit.submittedMs,
      outside: set || exempt ? undefined : credit.outside,
      opensMs: window.opensMs,
      dueMs: window.dueMs,
      closesMs: window.closesMs,
      movedMinutes: window.movedMinutes,
      excused: window.excused,
      isPersonal: window.isPersonal,
      points,
      exempt,
      untimed: isUntimed(assignment) || undefined,
      adjusted,
      adjustments,
      lateness: examined || exempt ? 'not-late' : latenessOf(gradedMs(credit, set), window, nowMs),
      pending: exempt || (set && !examined) ? undefined : credit.pending,
      exam: examined?.exam,
    };
  });
}

/** One credit per assignment, or null for an exam. */
const homeworkCredits = remembered((work: readonly WorkItem[], course: Course, scopes: Scopes) =>
  scopes.map((scope, index) => scope && homeworkCredit(work, course.assignments[index]!, course, scope)),
);

/** An exam is due when the learner's own window closes. */
const examWindowOf = ({ opensMs, closesMs, extraMinutes }: OwnExam): OwnWindow => ({
  opensMs,
  dueMs: closesMs,
  closesMs,
  movedMinutes: extraMinutes,
  excused: false,
  isPersonal: false,
});

/** Holds an assignment's place among the grades of a learner who shares only their exams. */
export const hiddenGrade = ({ assignment, kata, title, outOf }: Graded): Grade => ({
  assignment,
  kata,
  title,
  outOf,
  earned: 0,
  state: 'open',
  missing: [],
  shares: null,
  metMs: null,
  submittedMs: null,
  opensMs: null,
  dueMs: null,
  closesMs: null,
  movedMinutes: 0,
  excused: false,
  isPersonal: false,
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

/** Whether the assignment still asks for work. After the due time, shares or adjusted points settle that. */
export function owesWork(grade: Grade, nowMs: number): boolean {
  const { exempt, exam, submittedMs, lateness, closesMs } = grade;
  if (exempt) return false;
  if (exam) return exam.state !== 'sat' && exam.state !== 'missed';
  return submittedMs === null && lateness === latenessOf(null, grade, nowMs) && !isPast(closesMs, nowMs);
}

const counted = remembered((work: readonly WorkItem[], cohortId: string, joinedMs: number, leftMs: number | null) =>
  forCohort(work, { cohortId, joinedMs, leftMs }),
);

/** As `forCohort`, but unchanged work gives the same array again. */
export const countedIn = (
  work: readonly WorkItem[],
  learner: Stay & Pick<Enrolment, 'examsOnly'>,
): readonly WorkItem[] => (learner.examsOnly ? [] : counted(work, learner.cohortId, learner.joinedMs, learner.leftMs));
