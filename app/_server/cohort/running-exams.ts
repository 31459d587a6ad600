/** Finds a cohort's running sittings, which no change to the cohort may cut short. Checks no policy. */
import type { Prisma } from '#prisma/generated/client.ts';

/** How many learners are writing, by kata. It leaves out trials, and katas that nobody is sitting. */
export async function countWriting(
  reading: Prisma.TransactionClient,
  cohortId: string,
  accountId?: string,
): Promise<Map<string, number>> {
  const groups = await reading.attempt.groupBy({
    by: ['kata'],
    where: { examCohortId: cohortId, accountId, sitting: { not: null }, endedAt: null },
    _count: true,
  });
  return new Map(groups.map(({ kata, _count }) => [kata, _count]));
}
