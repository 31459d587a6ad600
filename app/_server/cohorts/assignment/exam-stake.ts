/** Where a learner stands with an exam, as their own pages get it. Pure. */
import { findKata } from '#content/catalogue.ts';
import type { Assignment } from '#content/course/course.ts';
import { examOf, type ExamState } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import type { DateAt } from './next-date.ts';
import { dateIn, type OwnCourse } from './own-course.ts';

export interface ExamStake {
  state: ExamState['kind'];
  /** Whether the latest sitting, or the one to come, is a resit. */
  isResit: boolean;
  /** Whether the points come from a sitting before that one. */
  hasEarlierGrade: boolean;
  opens: DateAt;
  /** The close and the duration both include the learner's extra time. */
  closes: DateAt;
  minutes: number;
  byStages: boolean;
  /** Why an ended sitting has no result yet. */
  awaits: 'verdict' | 'our-error' | null;
  /** The latest sitting, once it has ended. */
  sat: { attempt: string; endedMs: number } | null;
}

/** From memory, a kata may ask for only one stage. */
export const earnsByStages = ({ kata, partial, exam }: Assignment): boolean =>
  partial && !(exam?.mode === 'from-memory' && findKata(kata)?.fromMemory);

/** Null unless the kata is an exam. */
export function examStakeOf(grade: Grade, course: OwnCourse, nowMs: number): ExamStake | null {
  const { kata, pending } = grade;
  const exam = examOf(kata, course, course.enrolment, nowMs);
  if (exam === null) return null;
  const { state } = exam;
  const number = 'sitting' in state ? state.sitting.number : 'number' in state ? state.number : 1;
  return {
    state: state.kind,
    isResit: number > 1,
    hasEarlierGrade: (grade.exam?.sitting ?? number) < number,
    opens: dateIn(course, exam.opensMs),
    closes: dateIn(course, exam.closesMs),
    minutes: exam.minutes + exam.extraMinutes,
    // The mode may have changed since this sitting began.
    byStages:
      'sitting' in state && grade.shares
        ? grade.shares.stages > 1
        : earnsByStages(course.katas.find((set) => set.kata === kata)!),
    awaits: pending === 'verdict' || pending === 'our-error' ? pending : null,
    sat: state.kind === 'sat' ? { attempt: state.sitting.attempt, endedMs: state.sitting.endedMs! } : null,
  };
}
