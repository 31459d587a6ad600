/** The operations about cohorts. */
import { isFirstOfKata } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';
import { possibleIn } from '#content/course/points.ts';
import { pageOf } from '#contract/api/paging.ts';
import { pageCohorts } from '#server/cohorts/cohort/queries.ts';
import { missing, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { downloadResponse } from '#server/summaries/export/exported-file.ts';
import { selectCohortFile } from '#server/summaries/gradebook/files.ts';
import { isGraded, type GradebookRow, type GradedRow, type Ungraded } from '#server/summaries/gradebook/gradebook.ts';
import { exportedTotalOf, isWithheld } from '#server/summaries/gradebook/marks.ts';
import { archived, selectGradebook } from '#server/summaries/gradebook/select-gradebook.ts';
import { failure, failureOfLimit, type Handler, timeOf } from './handler.ts';

const failureOf = (refusal: Refused | null): Response =>
  refusal === archived ? failure('archived', archived.message) : failure('not-found', missing.cohort);

export const listCohorts: Handler<'listCohorts'> = async ({ actor }, { cursor, limit }) =>
  pageOf(await pageCohorts(actor, { after: cursor, take: limit + 1 }), limit, ({ id }) => id);

export const getGradebook: Handler<'getGradebook'> = async ({ actor }, { id, cursor, limit }) => {
  const found = await selectGradebook(actor, id, { after: cursor, take: limit + 1 });
  if (found.kind === 'refused') return failureOf(found);
  const { items, next } = pageOf(found.gradebook.rows, limit, (row) => row.id);
  const { assignments } = found.gradebook;
  return {
    katas: assignments.filter(isFirstOfKata),
    assignments: assignments.map((one) => ({ ...one, assignment: one.id, kataName: one.kataName ?? null })),
    items: items.map(rowOf),
    next,
  };
};

function rowOf(row: GradebookRow) {
  const all = isGraded(row) ? row.grades : [];
  const isFirst = ({ assignment: id, kata }: Grade): boolean => isFirstOfKata({ id, kata });
  const first = listsOf(all.filter(isFirst));
  const further = listsOf(all.filter((grade) => !isFirst(grade)));
  const more = { furtherGrades: further.grades, furtherWithheld: further.withheld };
  if (!isGraded(row))
    return {
      ...row,
      ...more,
      account: row.ungraded === 'not shared' ? row.id : null,
      total: null,
      ownTotal: null,
      grades: null,
    };

  const points = exportedTotalOf(all);
  // Released clients take a total as out of all assignments, so an exempt one would read as a 0.
  const isExempt = all.some(({ exempt }) => exempt);
  const student = {
    ...row,
    ...more,
    account: row.left ? null : row.id,
    total: isExempt ? null : points,
    ownTotal: points === null ? null : { points, outOf: possibleIn(all) },
  };
  if (student.total !== null) return { ...student, ungraded: null, grades: first.grades };
  // Released clients expect a total and a number for every kata, in the course's order, or else neither. So a further
  // assignment holds `grades` back too, and `otherGrades` then has them all.
  return { ...student, ungraded: ungradedOf(row), grades: null, withheld: first.withheld, otherGrades: first.grades };
}

const lacksScore = (grade: Grade): boolean => grade.exempt ?? isWithheld(grade);

const listsOf = (grades: readonly Grade[]) => ({
  grades: grades.filter((grade) => !lacksScore(grade)).map(gradeOf),
  withheld: grades.filter(lacksScore).map(({ assignment, kata, pending, exempt }) => ({
    assignment,
    kata,
    why: exempt ? 'exempt' : (pending ?? 'not-shared'),
  })),
});

function ungradedOf({ grades, left }: GradedRow): Ungraded | 'pending' {
  if (!grades.some(({ hidden }) => hidden)) return 'pending';
  return left ? 'left' : 'not shared';
}

const gradeOf = (grade: Grade) => ({
  ...grade,
  metAt: timeOf(grade.metMs),
  opensAt: timeOf(grade.opensMs),
  dueAt: timeOf(grade.dueMs),
  closesAt: timeOf(grade.closesMs),
  missing: [...grade.missing],
  adjustments: grade.adjustments
    .filter(({ exempt }) => !exempt)
    .map(({ points, dueMs, reason, atMs }) => ({
      points,
      dueAt: timeOf(dueMs),
      reason,
      at: new Date(atMs).toISOString(),
    })),
});

export const getExport: Handler<'getExport'> = async ({ actor }, { id, file }) => {
  const tooMany = await failureOfLimit(limits.apiExports, actor.id, 'exports');
  if (tooMany !== null) return tooMany;
  const found = await selectCohortFile(actor, id, file);
  return found === null || 'message' in found ? failureOf(found) : downloadResponse(found);
};
