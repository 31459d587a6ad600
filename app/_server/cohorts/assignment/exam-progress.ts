/** Where a learner stands with an exam, as their own pages get it. Pure. */
import { earnsByStages, knowsKata, type ExamState } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import { dateIn, isCalledOff, type CourseExam, type DateAt } from '#domain/work/access/own-courses.ts';

export interface ExamProgress {
  state: ExamState['kind'];
  /** Its kata is withdrawn, so the learner cannot start it even while it is `due`. */
  isCalledOff: boolean;
  /** Whether the latest sitting, or the one to come, is a resit. */
  isResit: boolean;
  /** Whether the points come from a sitting before that one. */
  hasEarlierGrade: boolean;
  opens: DateAt;
  /** The close and the duration both include the learner's extra time. */
  closes: DateAt;
  minutes: number;
  /** False while the kata is secret, because it depends on the kata. */
  byStages: boolean;
  /** Why an ended sitting has no result yet. */
  awaits: 'verdict' | 'our-error' | null;
  /** The latest sitting, once it has ended. */
  sat: { attempt: string; endedMs: number } | null;
}

export function examProgressOf(grade: Grade, exam: CourseExam, nowMs: number): ExamProgress {
  const { pending } = grade;
  const { state, course, assignment } = exam;
  const number = 'sitting' in state ? state.sitting.number : 'number' in state ? state.number : 1;
  return {
    state: state.kind,
    isCalledOff: isCalledOff(exam),
    isResit: number > 1,
    hasEarlierGrade: (grade.exam?.sitting ?? number) < number,
    opens: dateIn(course, exam.opensMs),
    closes: dateIn(course, exam.closesMs),
    minutes: exam.minutes + exam.extraMinutes,
    // The mode may have changed since this sitting began.
    byStages:
      'sitting' in state && grade.shares
        ? grade.shares.stages > 1
        : knowsKata(assignment, course, course.enrolment, nowMs) && earnsByStages(assignment),
    awaits: pending === 'verdict' || pending === 'our-error' ? pending : null,
    sat: state.kind === 'sat' ? { attempt: state.sitting.attempt, endedMs: state.sitting.endedMs! } : null,
  };
}
