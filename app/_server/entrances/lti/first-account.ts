/** Gives a person an account at their first launch: a new one, or the one in which they are signed in. */
import { database } from '#server/database.ts';
import { refusalOfProof } from '#server/people/account/proof.ts';
import { insertLinkedAccount, isLinked, linkAccount, type Linking } from '#server/people/sign-on/identities.ts';
import { refused } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Launch } from './launches.ts';

/** The platform's address for the person, unless it gave none or an account has it. */
export async function freeEmailOf({ message: { person } }: Launch): Promise<string | null> {
  const { email } = person;
  return email !== null && (await database().account.count({ where: { email } })) === 0 ? email : null;
}

/** Like a personal invitation, a launch works while sign-up is closed. */
export async function createAccountFor(launch: Launch, typed: { name: string; email: string }): Promise<Linking> {
  const person = { ...launch.message.person, name: typed.name, email: (await freeEmailOf(launch)) ?? typed.email };
  const account = await database().$transaction((transaction) => insertLinkedAccount(transaction, person));
  if (account === null) return refused('An account already has this email. If it’s yours, sign in.');
  return { kind: 'linked', accountId: account.id };
}

/** An older session may be one that somebody else left open. */
export const signedInSince = async ({ createdAt }: Launch, { sessionId }: Actor): Promise<boolean> =>
  (await database().session.count({ where: { id: sessionId, startedAt: { gt: createdAt } } })) > 0;

export async function linkOwnAccount(launch: Launch, actor: Actor, password: string): Promise<Linking | Outcome> {
  const { person } = launch.message;
  if (await isLinked(actor.id, person.issuer))
    return refused(`This account belongs to someone else in ${launch.platform.name}. Sign out, or ask the operator.`);
  const refusal = (await signedInSince(launch, actor)) ? null : await refusalOfProof(actor.id, password);
  return refusal ?? linkAccount(actor.id, person);
}
