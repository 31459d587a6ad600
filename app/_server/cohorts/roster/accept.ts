/** Joins a cohort through a personal link, with or without an account. A link admits one account, to its own row. */
import { now } from '#domain/clock.ts';
import { readJoinCode } from '#domain/cohort/join-code.ts';
import { personalLength } from '#domain/cohort/typed-code.ts';
import { onlyWayIn } from '#domain/platform/ways-in.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { hashAccount, insertAccount, type NewAccount } from '#server/people/account/create-account.ts';
import { insertLinkedAccount } from '#server/people/sign-on/identities.ts';
import type { Person as Identified } from '#server/people/sign-on/person.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { addLearner } from '../cohort/members.ts';
import { mayAccept, unknownLink, type LinkState } from './policy.ts';
import { readComer } from './queries.ts';

type Person = { id: string; email: string };
type Row = { id: string; cohortId: string; name: string; email: string };
export type Accepted = { kind: 'done' } | { kind: 'email-taken' } | Refused;

/** Adds the signed-in user to the link's cohort. */
export const joinInvited = (typed: string, person: Person): Promise<Accepted> =>
  database().$transaction(async (transaction) => {
    // Without the lock, one account could use two links at once.
    await transaction.$queryRaw`select id from "Account" where id = ${person.id}::uuid for no key update`;
    return accept(transaction, typed, person, async () => person);
  });

/**
 * Creates an account and adds it to the cohort. This works even if sign-up is closed, because an instructor invited
 * them.
 */
export async function signUpInvited(typed: string, account: NewAccount): Promise<Accepted> {
  // Hash first, so that the transaction does not wait for the CPU.
  const row = await hashAccount(account);
  return database().$transaction((transaction) =>
    accept(transaction, typed, { email: account.email }, async () => {
      const creation = await insertAccount(transaction, row);
      return creation.kind === 'created' ? { id: creation.accountId, email: account.email } : null;
    }),
  );
}

/** The same for a person whom the provider has identified. */
export const signOnInvited = (typed: string, person: Identified): Promise<Accepted> =>
  database().$transaction((transaction) =>
    accept(transaction, typed, { email: person.email }, (row) => insertLinkedAccount(transaction, person, row)),
  );

/** `comer` has an id if they are signed in. `account` finds or creates their account, once nothing else can refuse. */
async function accept(
  transaction: Prisma.TransactionClient,
  typed: string,
  comer: { id?: string; email: string | null },
  account: (row: Row) => Promise<Person | null>,
): Promise<Accepted> {
  const row = await lockRow(transaction, readJoinCode(typed, personalLength) ?? '');
  if (row === null) return unknownLink;
  const { id, cohortId } = row;
  const decision = mayAccept(row, await readComer(cohortId, comer.id, transaction));
  if (decision.kind === 'denied') return refused(decision.message);
  const addressed = await transaction.invitation.findFirst({ where: { cohortId, email: comer.email ?? row.email } });
  if (addressed !== null && addressed.id !== id && addressed.accountId !== comer.id)
    return refused('This email belongs to another invitation. Use that invitation’s link, or ask your instructor.');
  const person = await account(row);
  if (person === null) return { kind: 'email-taken' };
  await addLearner(transaction, cohortId, person);
  await transaction.invitation.update({ where: { id }, data: { accountId: person.id, joinedAt: now() } });
  return { kind: 'done' };
}

type LockedRow = Row & LinkState;

/** The row's lock admits only one of two concurrent users. The cohort's lock keeps imports and matches out. */
async function lockRow(transaction: Prisma.TransactionClient, code: string): Promise<LockedRow | null> {
  await transaction.$queryRaw`
    select id from "Cohort" where id = (select "cohortId" from "Invitation" where code = ${code}) for share`;
  const [row] = await transaction.$queryRaw<LockedRow[]>`
    select invitation.id, "cohortId", invitation.name, email, "accountId" is not null as used,
      "closedAt" is not null as archived, ${onlyWayIn} as "onlyWayIn"
    from "Invitation" invitation join "Cohort" c on c.id = "cohortId"
    where code = ${code} for update of invitation`;
  return row ?? null;
}
