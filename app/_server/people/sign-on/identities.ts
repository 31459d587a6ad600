/** Stores who is who at the provider. Only the issuer and the subject find an account, and an address never does. */
import { mayUsePassword } from '#contract/installation/sign-on-settings.ts';
import { selectPasswordLink } from '#domain/account/password-link.ts';
import { replacePassword } from '#domain/account/set-password.ts';
import { now } from '#domain/clock.ts';
import { linkRows } from '#domain/cohort/link-rows.ts';
import { hashToken } from '#domain/hash-token.ts';
import { onAPlatform } from '#domain/platform/identity.ts';
import type { Account, Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { insertAccount } from '../account/create-account.ts';
import { asInvited, type Person } from './person.ts';
import { problems } from './problems.ts';

type Transaction = Prisma.TransactionClient;
export type Linking = { kind: 'linked'; accountId: string } | Refused;

/** The person's account, even if it was removed. */
export const selectOptionalOwner = ({ issuer, subject }: Person): Promise<Account | null> =>
  database().account.findFirst({ where: { identities: { some: { issuer, subject } } } });

export const isLinked = async (accountId: string, issuer: string): Promise<boolean> =>
  (await database().identity.count({ where: { accountId, issuer } })) > 0;

/** Notes a sign-on. The account keeps its own address, which counts as confirmed if the provider vouches for it. */
export async function keepSignOn(accountId: string, { issuer, subject, email, verified }: Person): Promise<void> {
  // The address may be missing only because userinfo failed this time.
  await database().identity.updateMany({
    where: { issuer, subject },
    data: { email: email ?? undefined, signedOnAt: now() },
  });
  if (!verified || email === null) return;
  const { count } = await database().account.updateMany({
    where: { id: accountId, email, emailConfirmedAt: null },
    data: { emailConfirmedAt: now() },
  });
  if (count > 0) await linkRows(database(), { accountId });
}

/**
 * Creates an ordinary account without a password, with `invited` for what the provider left out. Null if the address is
 * missing, or it or the identity is taken.
 */
export async function insertLinkedAccount(
  transaction: Transaction,
  person: Person,
  invited?: { name: string; email: string },
): Promise<{ id: string; email: string } | null> {
  const { name, email } = invited ? asInvited(person, invited) : person;
  if (email === null || !(await reserve(transaction, person))) return null;
  const emailConfirmedAt = person.verified ? now() : undefined;
  const creation = await insertAccount(transaction, {
    name,
    email,
    emailConfirmedAt,
    passwordHash: null,
    operator: false,
  });
  if (creation.kind !== 'created') return null;
  await insertIdentity(transaction, creation.accountId, person);
  return { id: creation.accountId, email };
}

/** Links an account whose password the caller has checked. */
export const linkAccount = (accountId: string, person: Person): Promise<Linking> =>
  database().$transaction(async (transaction) => {
    if (!(await reserve(transaction, person))) return refused(problems.taken);
    if ((await lockAccount(transaction, accountId)).demo) return refused('Demo accounts can’t be linked.');
    if ((await transaction.identity.count({ where: { accountId, issuer: person.issuer } })) > 0)
      return refused(
        'That account is already linked to another sign-on. Use that one, or ask the operator for a reset link.',
      );
    return insertIdentity(transaction, accountId, person);
  });

/** While passwords are off, a reset link links its account instead. Like any reset, it ends every earlier way in. */
export const linkByResetLink = (token: string, person: Person): Promise<Linking> =>
  database().$transaction(async (transaction) => {
    const shut = refused('This reset link no longer works. Ask the operator for a new one.');
    const link = await selectPasswordLink(transaction, token);
    if (link.kind !== 'open') return shut;
    const { accountId } = link;
    if (!(await reserve(transaction, person, accountId))) return refused(problems.taken);
    if (mayUsePassword(await lockAccount(transaction, accountId)))
      return refused('Open the reset link again, and choose a password.');
    const { count } = await transaction.passwordLink.updateMany({
      where: { tokenHash: hashToken(token), usedAt: null, expiresAt: { gt: now() } },
      data: { usedAt: now() },
    });
    if (count === 0) return shut;
    await replacePassword(transaction, accountId, null);
    await transaction.identity.deleteMany({ where: { accountId, NOT: onAPlatform } });
    return insertIdentity(transaction, accountId, person);
  });

/** Unlinks an account, and ends the sessions that began at the provider, apart from the caller's own. */
export async function unlinkAccount(accountId: string, ownSession: string | undefined): Promise<void> {
  await database().$transaction([
    database().identity.deleteMany({ where: { accountId, NOT: onAPlatform } }),
    database().session.updateMany({
      where: { accountId, id: { not: ownSession }, endsBy: { not: null }, endedAt: null },
      data: { endedAt: now() },
    }),
  ]);
}

/** Whether the identity is free, or already `forAccount`'s. The lock keeps it so until the transaction ends. */
async function reserve(transaction: Transaction, { issuer, subject }: Person, forAccount?: string): Promise<boolean> {
  await transaction.$executeRaw`select pg_advisory_xact_lock(hashtext(${`identity ${subject}`}))`;
  return (await transaction.identity.count({ where: { issuer, subject, accountId: { not: forAccount } } })) === 0;
}

async function lockAccount(transaction: Transaction, id: string): Promise<Account> {
  await transaction.$queryRaw`select id from "Account" where id = ${id}::uuid for no key update`;
  return transaction.account.findUniqueOrThrow({ where: { id } });
}

async function insertIdentity(transaction: Transaction, accountId: string, person: Person): Promise<Linking> {
  const { issuer, subject, email, directoryId } = person;
  await transaction.identity.create({
    data: { issuer, subject, accountId, email, directoryId, linkedAt: now(), signedOnAt: now() },
  });
  return { kind: 'linked', accountId };
}
