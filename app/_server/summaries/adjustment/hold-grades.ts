/** The transaction around every adjustment and every undo. */
import { uuids } from '#domain/bulk-sql.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { missing, refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export const archived = refused('This cohort is archived. Restore it first.');
export const notSet = refused('This assignment is no longer in the course.');

/**
 * Runs `change` while nobody can archive the cohort, change its course, adjust its grades or erase these learners.
 * Both locks let the class work on meanwhile. `change` must refuse before it writes.
 */
export async function holdGrades(
  actor: Actor,
  cohortId: string,
  accountIds: readonly string[],
  change: (transaction: Prisma.TransactionClient) => Promise<CohortDone>,
): Promise<CohortDone> {
  if ((await selectManagedCohort(actor, cohortId)) === null) return refused(missing.cohort);
  // PostgreSQL reads an id in capitals as the same one.
  if (accountIds.some((id) => id.toLowerCase() === actor.id)) return refused('You can’t adjust your own grades.');
  return holdCohort(cohortId, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return archived;
    await transaction.$executeRaw`
      select from "Account" where id = any(${uuids([actor.id, ...accountIds])}) order by id for key share`;
    return change(transaction);
  });
}
