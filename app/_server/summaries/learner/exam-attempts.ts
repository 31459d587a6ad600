/** Which of a learner's attempts belong to exams. Checks no policy. */
import type { AttemptItem } from '#content/standing/work.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { database } from '#server/database.ts';

export interface ExamAttempt extends AttemptItem {
  examKind?: ExamKind;
  /** The exam's title, for a sitting of this cohort's. That stays with the cohort, whatever the learner shares. */
  sittingOf?: string;
}

/** Reads nothing for a learner who has sat no exam. */
export async function withExams(attempts: readonly AttemptItem[], cohortId: string): Promise<readonly ExamAttempt[]> {
  const ids = attempts.filter(({ standardDeadlineAt }) => standardDeadlineAt).map(({ id }) => id);
  if (ids.length === 0) return attempts;
  const [rows, exams] = await Promise.all([
    database().attempt.findMany({ where: { id: { in: ids } } }),
    database().assignment.findMany({ where: { cohortId }, select: { id: true, title: true } }),
  ]);
  return attempts.map((attempt) => {
    const row = rows.find(({ id }) => id === attempt.id);
    if (row === undefined) return attempt;
    const title = exams.find(({ id }) => id === row.assignment)?.title ?? publicKatas.titleOf(row.kata);
    const stays = row.examCohortId === cohortId && row.sitting !== null;
    return { ...attempt, examKind: examKindOf(row), sittingOf: stays ? title : undefined };
  });
}
