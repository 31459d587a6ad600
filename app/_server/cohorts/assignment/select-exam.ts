/** Finds the exam that a room or a marking page is about. */
import { findAssignment, type Assignment, type Course } from '#content/course/course.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectManagedCohort, type ManagedCohort } from '../cohort/managed.ts';

export interface ManagedExam {
  cohort: ManagedCohort;
  course: Course;
  exam: Assignment;
}

/** Null unless the actor manages the cohort, it is open, and the assignment is one of its exams. */
export async function selectOptionalExam(actor: Actor, cohortId: string, id: string): Promise<ManagedExam | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null || cohort.archived) return null;
  const course = await readCourse(database(), cohortId);
  const exam = findAssignment(course, id);
  return exam?.supervised ? { cohort, course, exam } : null;
}
