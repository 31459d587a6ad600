/** The operations about cohorts. */
import type { Grade } from '#content/course/grade.ts';
import { totalOf } from '#content/course/points.ts';
import { pageOf } from '#contract/api/paging.ts';
import { pageCohorts } from '#server/cohorts/cohort/queries.ts';
import { missing, type Refused } from '#server/refusal.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { downloadOf } from '#server/summaries/export/exported-file.ts';
import { isGraded, type GradebookRow, type GradedRow, type Ungraded } from '#server/summaries/gradebook/gradebook.ts';
import { isWithheld } from '#server/summaries/gradebook/marks.ts';
import { archived, selectCohortFile, selectGradebook } from '#server/summaries/gradebook/select-gradebook.ts';
import { failure, failureOfLimit, type Handler, timeOf } from './handler.ts';

const failureOf = (refusal: Refused | null): Response =>
  refusal === archived ? failure('archived', archived.message) : failure('not-found', missing.cohort);

export const listCohorts: Handler<'listCohorts'> = async ({ actor }, { cursor, limit }) =>
  pageOf(await pageCohorts(actor, { after: cursor, take: limit + 1 }), limit, ({ id }) => id);

export const getGradebook: Handler<'getGradebook'> = async ({ actor }, { id, cursor, limit }) => {
  const found = await selectGradebook(actor, id, { after: cursor, take: limit + 1 });
  if (found.kind === 'refused') return failureOf(found);
  const { items, next } = pageOf(found.gradebook.rows, limit, (row) => row.id);
  return { katas: [...found.gradebook.katas], items: items.map(rowOf), next };
};

function rowOf(row: GradebookRow) {
  if (!isGraded(row))
    return { ...row, account: row.ungraded === 'not shared' ? row.id : null, total: null, grades: null };
  const student = { ...row, account: row.left ? null : row.id };
  const grades = row.grades.filter((grade) => !isWithheld(grade)).map(gradeOf);
  const withheld = row.grades.filter(isWithheld).map(({ kata, pending }) => ({ kata, why: pending ?? 'not-shared' }));
  if (withheld.length === 0) return { ...student, ungraded: null, total: totalOf(grades), grades };
  // Released clients expect a number for every kata, in the course's order, or else no grades at all.
  return { ...student, ungraded: ungradedOf(row), total: null, grades: null, withheld, otherGrades: grades };
}

function ungradedOf({ grades, left }: GradedRow): Ungraded | 'pending' {
  if (!grades.some(({ hidden }) => hidden)) return 'pending';
  return left ? 'left' : 'not shared';
}

const gradeOf = (grade: Grade) => ({
  ...grade,
  metAt: timeOf(grade.metMs),
  dueAt: timeOf(grade.dueMs),
  missing: [...grade.missing],
  adjustments: grade.adjustments.map(({ points, dueMs, reason, atMs }) => ({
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
  return found === null || 'message' in found ? failureOf(found) : downloadOf(found);
};
