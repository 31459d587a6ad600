/** An exam accepts only its assignment's languages, because a pass in another would earn nothing. */
import { findAssignment, takesLanguage, type Assignment, type Course } from '#content/course/course.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import type { Reading } from '../bulk-sql.ts';
import { readCourse } from '../course/read-course.ts';

export const examLanguages = (kata: Kata, assignment: Pick<Assignment, 'languages'>): readonly Language[] =>
  kata.languages.filter((language) => takesLanguage(assignment, language));

/** The languages that an attempt accepts. An ordinary attempt costs no statement, nor does a `known` course. */
export async function readLanguages(
  reading: Reading,
  attempt: Pick<Attempt, 'examCohortId' | 'assignment'>,
  kata: Kata,
  known?: Course,
): Promise<readonly Language[]> {
  if (attempt.examCohortId === null) return kata.languages;
  const assignment = findAssignment(known ?? (await readCourse(reading, attempt.examCohortId)), attempt.assignment!);
  return assignment ? examLanguages(kata, assignment) : kata.languages;
}
