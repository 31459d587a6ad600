/** A learner's exams in all of their cohorts. Pure. */
import { examOf, type OwnExam } from '#content/course/exam.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { OwnCourse } from './own-course.ts';

export interface CourseExam extends OwnExam {
  course: OwnCourse;
}

/** The one that closes first comes first. */
export const ownExamsOf = (courses: readonly OwnCourse[], nowMs: number): CourseExam[] =>
  courses
    .flatMap((course) =>
      course.assignments
        .filter(({ supervised }) => supervised)
        .map((assignment) => ({ ...examOf(assignment, course.enrolment, nowMs), course })),
    )
    .toSorted(
      (one, other) => one.closesMs - other.closesMs || one.assignment.title.localeCompare(other.assignment.title),
    );

/** Whether the learner has yet to start it, and cannot, because its kata is withdrawn. */
export const isCalledOff = ({ assignment, state }: OwnExam): boolean =>
  assignment.definition.own?.withdrawn === true && (state.kind === 'upcoming' || state.kind === 'due');

export const isStartable = (exam: OwnExam): boolean => exam.state.kind === 'due' && !isCalledOff(exam);

const familyOf = (kata: string): string => publicKatas.find(kata)?.variantOf ?? kata;

const isWritten = (kata: string): boolean => publicKatas.find(kata)?.languages.length === 0;

/** The exams that close a kata while they are due. Closing every code kata alike gives none of them away. */
export const examsOver = (exams: readonly CourseExam[], kata: string): CourseExam[] =>
  exams
    .filter((exam) => !isCalledOff(exam))
    .filter(({ assignment }) => (assignment.earlier ? familyOf(assignment.kata) === familyOf(kata) : !isWritten(kata)));

/**
 * The exam that the learner has yet to start, and that meanwhile closes this kata's practice, solutions, levels and
 * earlier work. No other cohort can open them.
 */
export const examClosing = (exams: readonly CourseExam[], kata: string): CourseExam | null =>
  examsOver(exams, kata).find(({ state }) => state.kind === 'due') ?? null;

/** As in contract/exam/due.ts. Null for someone who learns in no cohort, and whose pages need not ask. */
export function dueMarkOf(courses: readonly OwnCourse[], nowMs: number): string | null {
  if (courses.length === 0) return null;
  return ownExamsOf(courses, nowMs)
    .filter(isStartable)
    .map(({ assignment, minutes, closesMs }) => `${assignment.title} ${minutes} ${closesMs}`)
    .join();
}

/** When a page must ask the server again. Both are ms since 1970, by the server's clock. */
export interface Turn {
  atMs: number;
  /** When the server read the page's data. */
  readMs: number;
}

/** When the next of these windows opens or closes, or one of the `others` comes. Null if none will. */
export function nextTurn(exams: readonly OwnExam[], readMs: number, others: readonly number[] = []): Turn | null {
  const moments = exams.flatMap(({ state, opensMs, closesMs }) =>
    state.kind === 'upcoming' ? opensMs : state.kind === 'due' ? closesMs : [],
  );
  moments.push(...others);
  return moments.length === 0 ? null : { atMs: Math.min(...moments), readMs };
}
