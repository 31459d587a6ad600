import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '../database.ts';
import type { Role } from './policy.ts';

/** A user's current role in a cohort. Pass `from` to read inside a transaction. */
export const roleIn = async (
  cohortId: string,
  accountId: string,
  from: Pick<Prisma.TransactionClient, 'membership'> = database(),
): Promise<Role> =>
  (await from.membership.findFirst({ where: { cohortId, accountId, leftAt: null }, select: { role: true } }))?.role ??
  null;
