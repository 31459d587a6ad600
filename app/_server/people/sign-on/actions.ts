'use server';
/** The forms that create, link and unlink an account. The field `arrival` names the person whom the form showed. */
import { cookies } from 'next/headers';
import { refresh } from 'next/cache';
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { givenPasswordSchema } from '#contract/account/fields.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { thisBrowser } from '#server/requests/session/known-browser.ts';
import { currentSession, requireActor } from '#server/requests/session/session.ts';
import { authenticate } from '../account/authenticate.ts';
import { refusalOfOwnPassword, ownWaysIn } from '../account/proof.ts';
import { arrivalAction } from './arrival-form.ts';
import { enter } from './enter.ts';
import { insertLinkedAccount, linkAccount, linkByResetLink, type Linking, unlinkAccount } from './identities.ts';
import { emailTaken, mayHaveNewAccount } from './new-account.ts';
import type { Person } from './person.ts';
import { mayUnlink } from './policy.ts';
import { problems } from './problems.ts';

const schema = z.object({ arrival: z.string().max(100, problems.stale) });

/** Signs in, and redirects to the way back. */
export const signUpBySignOn = arrivalAction({
  schema,
  may: (_visitor, _input, { person }) => mayHaveNewAccount(person),
  limit: 'signUpByAddress',
  async act(_visitor, _input, { person, to }) {
    const account = await database().$transaction((transaction) => insertLinkedAccount(transaction, person));
    if (account === null) return refused(emailTaken);
    await enter(account.id, person);
    redirect(to);
  },
});

/** Fields `arrival`, and `email` and `password` unless the person came with a reset link. Ends like a sign-up. */
export const linkSignOn = arrivalAction({
  // `authenticate` parses the other two fields, and limits the tries.
  schema: schema.loose(),
  async act({ address }, credentials, { person, to, reset }) {
    const linking = await (reset ? linkByResetLink(reset, person) : linkByPassword(credentials, address, person));
    if (linking.kind === 'refused') return linking;
    await enter(linking.accountId, person);
    redirect(to);
  },
});

async function linkByPassword(credentials: unknown, address: string, person: Person): Promise<Linking> {
  const proof = await authenticate(credentials, address, await thisBrowser(await cookies()), 'link');
  return proof.kind === 'refused' ? proof : linkAccount(proof.accountId, person);
}

/** Only the password will do, which also shows that the user knows their remaining way in. */
export const unlinkSignOn = formAction({
  schema: z.object({ current: givenPasswordSchema }),
  who: requireActor,
  may: async (actor) => mayUnlink(await ownWaysIn(actor.id)),
  async act(actor, { current }) {
    const refusal = await refusalOfOwnPassword(actor.id, current);
    if (refusal !== null) return refusal;
    await unlinkAccount(actor.id, (await currentSession())?.id);
    refresh();
    return { kind: 'done', message: 'Unlinked. Sign in with your password from now on.' };
  },
});
