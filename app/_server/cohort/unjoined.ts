import { database } from '../database.ts';

/** How many people on a cohort's latest roster have never joined it. The caller must have checked the policy. */
export const countUnjoined = (cohortId: string): Promise<number> =>
  database().invitation.count({ where: { cohortId, accountId: null, unlistedAt: null } });
