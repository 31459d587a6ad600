import type { Prisma } from '#prisma/generated/client.ts';

/** Matches the members whom a cohort's roster lacks, if it has one. */
export const offRoster = (cohortId: string): Prisma.AccountWhereInput => ({
  memberships: {
    some: { cohortId, cohort: { invitations: { some: { NOT: { account: { removedAt: { not: null } } } } } } },
  },
  invitations: { none: { cohortId, unlistedAt: null } },
});
