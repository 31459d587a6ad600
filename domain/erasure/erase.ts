/**
 * Erases an account in one transaction. The entry in the ledger is the point of no return: it follows every check and
 * every statement, and precedes the commit. A refusal therefore leaves no entry, and after a crash between the two,
 * ops/server/backup/keep-erased.ts finishes the erasure.
 */
import { reasonOf } from '#prisma/backup/reason.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { isBusy } from '#prisma/give-way.ts';
import { isStillOperator } from '../account/operators.ts';
import { keepChange, keepChanges } from '../change/keep-change.ts';
import { keepForCohorts } from '../change/keep-for-cohorts.ts';
import { tellAll } from '../queue.ts';
import { erasedName } from './erased-name.ts';
import { holdAccount } from './hold-account.ts';
import { addToLedger, entriesOf, invitationsIn } from './ledger.ts';
import { mayErase } from './may-erase.ts';
import { type Person, selectPerson } from './person.ts';
import { policiesFor, tableOf } from './policies.ts';
import { previewErasure } from './preview.ts';

interface Order {
  accountId: string;
  /** The operator. */
  by: string;
  /** Of the preview that they saw. */
  fingerprint: string;
  ledger: string;
}

/** Thrown, so that the transaction rolls back. */
class Refusal extends Error {}

export async function eraseAccount(
  database: PrismaClient,
  { accountId: id, by, fingerprint, ledger }: Order,
): Promise<{ kind: 'erased' } | { kind: 'refused'; message: string }> {
  try {
    await holdAccount(database, id, async (transaction) => {
      if (!(await isStillOperator(transaction, by))) throw new Refusal('You’re no longer an operator.');
      const account = await transaction.account.findUnique({ where: { id }, include: { erasureRequest: true } });
      const decision = mayErase(by, account);
      if (decision.kind === 'denied') throw new Refusal(decision.message);
      if ((await previewErasure(transaction, id)).fingerprint !== fingerprint)
        throw new Refusal('Their data has changed since the preview. Check the new counts, then confirm again.');
      await keepForCohorts(transaction, { kind: 'account-erased', detail: {}, by, about: id });
      const person = await selectPerson(transaction, id);
      await applyPolicies(transaction, person, by);
      // The commit takes a lock for its notifications, and must not give way.
      await transaction.$executeRaw`set local lock_timeout = 0`;
      await addToLedger(ledger, [id]).catch((error: unknown) => {
        throw new Refusal(`The site can’t write to ${ledger}: ${reasonOf(error)}. Check BACKUP_DIR, then try again.`);
      });
      // It is too late to refuse, and the next check copies these from the database.
      await addToLedger(ledger, entriesOf(id, person.invitations)).catch(() => undefined);
    });
    return { kind: 'erased' };
  } catch (error) {
    if (!(error instanceof Refusal) && !isBusy(error)) throw error;
    const reason = error instanceof Refusal ? error.message : 'The account is busy. Try again in a minute.';
    return { kind: 'refused', message: `Nothing was erased. ${reason}` };
  }
}

/**
 * Carries out an erasure that was decided earlier, and returns whether anything had come back. It reads the `decided`
 * entries once it holds the account, because one that could not be flushed is taken back.
 */
export const eraseAgain = (database: PrismaClient, id: string, decided: () => Promise<string[]>): Promise<boolean> =>
  holdAccount(database, id, async (transaction) => {
    const entries = await decided();
    const person = await selectPerson(transaction, id, invitationsIn(entries, id));
    const account = await transaction.account.findUnique({ where: { id }, select: { id: true } });
    if (!entries.includes(id) || (account === null && person.invitations.length === 0)) return false;
    const repeated = { kind: 'erasure-repeated', detail: {}, by: null } as const;
    await (account ? keepForCohorts(transaction, { ...repeated, about: id }) : keepChange(transaction, repeated));
    await applyPolicies(transaction, person, null);
    return true;
  });

async function applyPolicies(transaction: Prisma.TransactionClient, person: Person, by: string | null): Promise<void> {
  const { id, invitations } = person;
  const places = await transaction.membership.findMany({ where: { accountId: id } });
  // Tells instructors why their roster is shorter.
  const rosters = await transaction.invitation.findMany({ where: { id: { in: invitations } } });
  await keepChanges(
    transaction,
    rosters.map(({ cohortId: cohort }) => ({ kind: 'invitation-removed', detail: { email: erasedName }, by, cohort })),
  );
  for (const policy of policiesFor(person)) {
    switch (policy.treatment) {
      case 'deleted':
        await transaction.$executeRaw`delete from ${tableOf(policy)} where ${policy.where}`;
        break;
      case 'unnamed':
        await transaction.$executeRaw`update ${tableOf(policy)} set ${policy.set} where ${policy.where}`;
        break;
      case 'rewritten':
        await policy.rewrite(transaction);
        break;
      case 'untouched':
    }
  }
  await transaction.erasure.createMany({ data: { id, invitations }, skipDuplicates: true });
  await tellAll(
    transaction,
    places.map(({ cohortId }) => ({ kind: 'cohort', id: cohortId })),
  );
}
