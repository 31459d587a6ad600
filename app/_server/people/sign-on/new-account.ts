/** Decides whether a person who comes from the provider may have a new account. */
import { allowed, type Decision, denied } from '#domain/decision.ts';
import { database } from '#server/database.ts';
import { signUpSetting } from '#server/settings.ts';
import { maySignUp } from '../account/policy.ts';
import { installationIsNew } from '../account/queries.ts';
import type { Person } from './person.ts';

export const emailTaken =
  'An account with this email already exists. If it’s yours, link it. If not, ask the operator.';

/** `invited`: the caller uses up a personal invitation, which works while sign-up is closed and has an address. */
export async function mayHaveNewAccount({ email }: Person, { invited = false } = {}): Promise<Decision> {
  const decision = maySignUp({ isNew: await installationIsNew(), signUp: invited ? 'open' : signUpSetting() });
  if (decision.kind === 'denied') return decision;
  if (email === null)
    return invited
      ? allowed
      : denied(
          'The provider gave no email address, and a new account needs one. Use a personal invitation, or tell the operator.',
        );
  const holder = await database().account.findUnique({ where: { email }, select: { removedAt: true } });
  if (holder === null) return allowed;
  return denied(
    holder.removedAt ? 'This email belongs to a removed account. Ask the operator to restore it.' : emailTaken,
  );
}
