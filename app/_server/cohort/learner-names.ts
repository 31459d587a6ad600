/** Lists a cohort's learners for pages that need only their names. */
import { database } from '../database.ts';

const byName = new Intl.Collator('en-GB', { sensitivity: 'base', numeric: true });

/** Sorted by name, as on the cohort's board. The caller must have checked the policy. */
export async function listLearnerNames(cohortId: string): Promise<{ id: string; name: string }[]> {
  const rows = await database().membership.findMany({
    where: { cohortId, role: 'learner', leftAt: null, account: { removedAt: null } },
    orderBy: { joinedAt: 'asc' },
    select: { account: { select: { id: true, name: true } } },
  });
  return rows.map(({ account }) => account).toSorted((one, other) => byName.compare(one.name, other.name));
}
