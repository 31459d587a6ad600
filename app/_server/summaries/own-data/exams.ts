/** What exams add to an account's data. Room codes and the ids of sessions stay out. */
import { database } from '#server/database.ts';

/** Sittings and trials. The other lists hold their times and work. */
export async function exams(accountId: string): Promise<object[]> {
  const rows = await database().attempt.findMany({
    where: { accountId, examCohortId: { not: null } },
    orderBy: { startedAt: 'asc' },
    select: {
      id: true,
      examCohort: { select: { name: true } },
      kata: true,
      sitting: true,
      hintsOff: true,
      standardDeadlineAt: true,
      browsers: { orderBy: { arrivedAt: 'asc' }, select: { arrivedAt: true, seenAt: true } },
    },
  });
  return rows.map(({ id, examCohort, ...row }) => ({ attemptId: id, cohort: examCohort, ...row }));
}
