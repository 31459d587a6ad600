/** Which of a learner's attempts belong to exams. Checks no policy. */
import type { AttemptItem } from '#content/standing/work.ts';
import { examKindOf, type ExamKind } from '#contract/teaching/exam-kind.ts';
import { database } from '#server/database.ts';

export interface ExamAttempt extends AttemptItem {
  examKind?: ExamKind;
  /** Whether it is a sitting of this cohort's exam, which stays with the cohort whatever the learner shares. */
  stays?: boolean;
}

/** Reads nothing for a learner who has sat no exam. */
export async function withExams(attempts: readonly AttemptItem[], cohortId: string): Promise<readonly ExamAttempt[]> {
  const ids = attempts.filter(({ standardDeadlineAt }) => standardDeadlineAt).map(({ id }) => id);
  if (ids.length === 0) return attempts;
  const rows = await database().attempt.findMany({ where: { id: { in: ids } } });
  return attempts.map((attempt) => {
    const row = rows.find(({ id }) => id === attempt.id);
    if (row === undefined) return attempt;
    return { ...attempt, examKind: examKindOf(row), stays: row.examCohortId === cohortId && row.sitting !== null };
  });
}
