/** Gives learners their roster rows by address. Anyone can type a classmate's, so only a confirmed one counts. */
import { Prisma } from '#prisma/generated/client.ts';

/** Each learner in `scope` who has no row gets the unused one with their confirmed address. */
export async function linkRows(
  database: Pick<Prisma.TransactionClient, '$executeRaw'>,
  scope: { cohortId: string } | { accountId: string },
): Promise<void> {
  const inScope =
    'cohortId' in scope
      ? Prisma.sql`membership."cohortId" = ${scope.cohortId}::uuid`
      : Prisma.sql`account.id = ${scope.accountId}::uuid`;
  await database.$executeRaw`
    update "Invitation" invitation set "accountId" = account.id, "joinedAt" = membership."joinedAt"
    from "Membership" membership join "Account" account on account.id = membership."accountId"
    where ${inScope} and invitation."accountId" is null
      and membership."cohortId" = invitation."cohortId" and membership.role = 'learner' and membership."leftAt" is null
      and account.email = invitation.email and account."emailConfirmedAt" is not null
      and not exists (
        select from "Invitation" own where own."cohortId" = invitation."cohortId" and own."accountId" = account.id)`;
}
