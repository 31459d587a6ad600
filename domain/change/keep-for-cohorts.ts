/** Logs changes to an account that alter its row in a gradebook, so that the cohort's instructors can see why. */
import type { Prisma } from '#prisma/generated/client.ts';
import { keepChanges, type NewChange } from './keep-change.ts';

/** The ids of the cohorts with which the account's grades stay. */
export async function listGrading(
  transaction: Prisma.TransactionClient,
  accountId: string,
  cohort: Prisma.CohortWhereInput = {},
): Promise<string[]> {
  const places = await transaction.membership.findMany({
    where: { accountId, role: 'learner', gradesStaySince: { not: null }, cohort },
    select: { cohortId: true },
  });
  return places.map(({ cohortId }) => cohortId);
}

/** Writes one entry for each of those cohorts, or a single one if there are none. Operators see them all. */
export async function keepForCohorts(
  transaction: Prisma.TransactionClient,
  change: NewChange & { about: string },
): Promise<void> {
  const cohorts = await listGrading(transaction, change.about);
  await keepChanges(transaction, cohorts.length === 0 ? [change] : cohorts.map((cohort) => ({ ...change, cohort })));
}
