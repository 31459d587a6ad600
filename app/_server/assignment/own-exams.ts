/** A learner's exams in all of their cohorts. Pure. */
import { findKata } from '#content/catalogue.ts';
import { examOf, type OwnExam } from '#content/course/exam.ts';
import type { OwnCourse } from './own-course.ts';

export interface CourseExam extends OwnExam {
  course: OwnCourse;
}

/** The one that closes first comes first. */
export const ownExamsOf = (courses: readonly OwnCourse[], nowMs: number): CourseExam[] =>
  courses
    .flatMap((course) =>
      course.windows.map(({ kata }) => ({ ...examOf(kata, course, course.enrolment, nowMs)!, course })),
    )
    .toSorted((one, other) => one.closesMs - other.closesMs);

const familyOf = (kata: string): string => findKata(kata)?.variantOf ?? kata;

/**
 * The exam that the learner has yet to start, and that meanwhile closes this kata's practice, solutions, levels and
 * earlier work. No other cohort can open them.
 */
export const examClosing = (exams: readonly CourseExam[], kata: string): CourseExam | null =>
  exams.find((exam) => exam.state.kind === 'due' && familyOf(exam.kata) === familyOf(kata)) ?? null;
