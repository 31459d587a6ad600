/**
 * Appoints and dismisses operators. There is always one, because only another operator can dismiss an operator
 * (app/_server/people/account/policy.ts).
 */
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { keepChange } from '../change/keep-change.ts';
import { now } from '../clock.ts';
import { onAPlatform } from '../platform/identity.ts';
import { mayBeEntrusted } from './entrust.ts';

export type OperatorDone = { kind: 'done' } | { kind: 'refused'; message: string };

const refused = (message: string): OperatorDone => ({ kind: 'refused', message });

/** `by`: null at the terminal. */
export async function makeOperator(
  database: PrismaClient,
  accountId: string,
  by: string | null,
): Promise<OperatorDone> {
  return database.$transaction(async (transaction) => {
    if (!(await isStillOperator(transaction, by))) return refused('You’re no longer an operator.');
    const account = await transaction.account.findUnique({ where: { id: accountId } });
    const decision = mayBeEntrusted(account);
    if (decision.kind === 'denied') return refused(decision.message);
    if (account!.operator) return refused('They’re already an operator.');
    if ((await transaction.identity.count({ where: { accountId, ...onAPlatform } })) > 0) {
      const signOns = await transaction.identity.count({ where: { accountId, NOT: onAPlatform } });
      if (account!.passwordHash === null && signOns === 0)
        return refused(
          'A platform signs no operator in. Give them a reset link first, so that they have another way in.',
        );
      // A launch may have begun these.
      const where = { accountId, endsBy: { not: null }, endedAt: null };
      await transaction.session.updateMany({ where, data: { endedAt: now() } });
    }
    await transaction.account.update({ where: { id: accountId }, data: { operator: true } });
    await keepChange(transaction, { kind: 'operator-made', detail: {}, by, about: accountId });
    return { kind: 'done' };
  });
}

/** Takes the operator role from an account. `by` must still be an operator when the change commits. */
export async function dismissOperator(database: PrismaClient, accountId: string, by: string): Promise<OperatorDone> {
  return database.$transaction(async (transaction) => {
    if (!(await isStillOperator(transaction, by))) return refused('You’re no longer an operator.');
    const { count } = await transaction.account.updateMany({
      where: { id: accountId, operator: true },
      data: { operator: false },
    });
    if (count === 0) return refused('They aren’t an operator.');
    await keepChange(transaction, { kind: 'operator-dismissed', detail: {}, by, about: accountId });
    return { kind: 'done' };
  });
}

/** Serialises two operators who dismiss or remove each other, so that only the first succeeds. */
export async function isStillOperator(transaction: Prisma.TransactionClient, by: string | null): Promise<boolean> {
  await transaction.$executeRaw`select pg_advisory_xact_lock(hashtext('operators'))`;
  return by === null || (await transaction.account.count({ where: { id: by, operator: true, removedAt: null } })) === 1;
}
