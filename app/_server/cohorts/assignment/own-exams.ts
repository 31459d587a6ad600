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

export const examsOfFamily = (exams: readonly CourseExam[], kata: string): CourseExam[] =>
  exams.filter((exam) => familyOf(exam.kata) === familyOf(kata));

/**
 * The exam that the learner has yet to start, and that meanwhile closes this kata's practice, solutions, levels and
 * earlier work. No other cohort can open them.
 */
export const examClosing = (exams: readonly CourseExam[], kata: string): CourseExam | null =>
  examsOfFamily(exams, kata).find(({ state }) => state.kind === 'due') ?? null;

/** As in contract/exam/due.ts. */
export const dueMarkOf = (exams: readonly OwnExam[]): string =>
  exams
    .filter(({ state }) => state.kind === 'due')
    .map(({ kata, minutes, closesMs }) => `${kata} ${minutes} ${closesMs}`)
    .join();

/** When a page must ask the server again. Both are ms since 1970, by the server's clock. */
export interface Turn {
  atMs: number;
  /** When the server read the page's data. */
  readMs: number;
}

/** When the next of these windows opens or closes. Null if none will. */
export function nextTurn(exams: readonly OwnExam[], readMs: number): Turn | null {
  const moments = exams.flatMap(({ state, opensMs, closesMs }) =>
    state.kind === 'upcoming' ? opensMs : state.kind === 'due' ? closesMs : [],
  );
  return moments.length === 0 ? null : { atMs: Math.min(...moments), readMs };
}
