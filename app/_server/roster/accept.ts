/** Joins a cohort through a personal link, with or without an account. Each link admits one learner. */
import { now } from '#domain/clock.ts';
import { readJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { hashAccount, insertAccount, type NewAccount } from '../account/create-account.ts';
import { addLearner } from '../cohort/members.ts';
import type { Role } from '../cohort/policy.ts';
import { database } from '../database.ts';
import type { Refused } from '../refusal.ts';
import { insertLinkedAccount } from '../sign-on/identities.ts';
import type { Person as Identified } from '../sign-on/person.ts';
import { mayAccept } from './policy.ts';

type Person = { id: string; email: string };
export type Accepted = { kind: 'done' } | { kind: 'email-taken' } | Refused;

/** Adds the signed-in user to the link's cohort. */
export const joinInvited = (typed: string, person: Person): Promise<Accepted> =>
  database().$transaction(async (transaction) => {
    const membership = await transaction.membership.findFirst({
      where: { accountId: person.id, leftAt: null, cohort: { invitations: { some: { code: codeOf(typed) } } } },
    });
    return accept(transaction, typed, membership?.role ?? null, async () => person);
  });

/**
 * Creates an account and adds it to the cohort. This works even if sign-up is closed, because an instructor invited
 * them.
 */
export async function signUpInvited(typed: string, account: NewAccount): Promise<Accepted> {
  // Hash first, so that the transaction does not wait for the CPU.
  const row = await hashAccount(account);
  return database().$transaction((transaction) =>
    accept(transaction, typed, null, async () => {
      const creation = await insertAccount(transaction, row);
      return creation.kind === 'created' ? { id: creation.accountId, email: account.email } : null;
    }),
  );
}

/** The same for a person whom the provider has identified. */
export const signOnInvited = (typed: string, person: Identified): Promise<Accepted> =>
  database().$transaction((transaction) =>
    accept(transaction, typed, null, () => insertLinkedAccount(transaction, person)),
  );

const codeOf = (typed: string): string => readJoinCode(typed, personalLength) ?? '';

/** Locks the invitation throughout, so that only one of two concurrent users joins. */
async function accept(
  transaction: Prisma.TransactionClient,
  typed: string,
  role: Role,
  who: () => Promise<Person | null>,
): Promise<Accepted> {
  const [found] = await transaction.$queryRaw<{ id: string; cohortId: string; used: boolean; archived: boolean }[]>`
    select invitation.id, "cohortId", "accountId" is not null as used, "closedAt" is not null as archived
    from "Invitation" invitation join "Cohort" cohort on cohort.id = "cohortId"
    where code = ${codeOf(typed)} for update of invitation`;
  const decision = mayAccept(found ?? null, role);
  if (decision.kind === 'denied' || !found)
    return { kind: 'refused', message: decision.kind === 'denied' ? decision.message : '' };
  const person = await who();
  if (person === null) return { kind: 'email-taken' };
  // A user who has their own invitation uses that one, which leaves this one for its intended recipient.
  if (!(await addLearner(transaction, found.cohortId, person)))
    await transaction.invitation.update({ where: { id: found.id }, data: { accountId: person.id, joinedAt: now() } });
  return { kind: 'done' };
}
