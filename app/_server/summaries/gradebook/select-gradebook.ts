/** Reads a cohort's gradebook in a fixed number of queries. For the cohort's managers. */
import type { IdStretch } from '#contract/api/paging.ts';
import { now } from '#domain/clock.ts';
import { readFinalGrades } from '#domain/grade/final-grades.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { hasGrades, readMembers } from '#server/cohorts/cohort/queries.ts';
import { asCohort } from '#server/readers.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectCohortKatas } from '../board/cohort-katas.ts';
import type { Gradebook, GradebookRow } from './gradebook.ts';
import { listStudents, pageStudentIds } from './students.ts';

/** For an archived cohort without final grades. A file of empty cells could pass for them. */
export const archived = refused(
  'This cohort is archived, so its grades are hidden. Restore it to export its gradebook.',
);

/** With a `page`, it reads only those rows, in the order of their ids. */
export async function selectGradebook(
  actor: Actor,
  cohortId: string,
  page?: IdStretch,
): Promise<{ kind: 'found'; cohortName: string; gradebook: Gradebook } | Refused> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return refused(missing.cohort);
  const among = page && (await pageStudentIds(cohortId, page));
  const people = await readMembers(cohortId, among);
  const ids = [...people.members, ...people.former].filter(hasGrades).map(({ id }) => id);
  const [students, graded] = await Promise.all([
    listStudents({ id: cohortId, ...people }, among),
    cohort.archived ? readFinalGrades(asCohort(cohortId), ids) : readGrades(asCohort(cohortId), ids),
  ]);
  if (graded === null) return archived;
  if (page) students.sort((one, other) => (one.id < other.id ? -1 : 1));
  const atMs = 'atMs' in graded ? graded.atMs : now().getTime();
  const rows = students.map((one): GradebookRow => {
    if ('ungraded' in one) return one;
    const learner = graded.learners.get(one.accountId);
    if (learner) return { ...one, left: learner.leftMs !== null, grades: learner.grades };
    // On the earlier terms, sharing ends with archiving, or with leaving between the two reads.
    return cohort.archived ? { ...one, ungraded: 'not shared' } : { ...one, left: true, ungraded: 'left' };
  });
  const { assignments: set, zone } = graded.course;
  const katas = await selectCohortKatas(actor, cohortId, set);
  const assignments = set.map(({ id, kata, title, points }) => ({
    id,
    kata,
    title,
    points,
    kataName: katas.find(kata)?.own?.name,
  }));
  return { kind: 'found', cohortName: cohort.name, gradebook: { assignments, zone, atMs, rows } };
}
