'use server';
/** The forms for a user who has lost their password. */
import { cookies } from 'next/headers';
import { z } from 'zod';
import { emailSchema, newPasswordSchema } from '#contract/account/fields.ts';
import { usePasswordLink } from '#domain/account/password-link.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import { forgetTries } from '#server/requests/limit/sign-in-tries.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { thisBrowser } from '#server/requests/session/known-browser.ts';
import { anybody } from '#server/requests/session/session.ts';
import { requestWords, shutLinkWords, requestPassword } from './password-links.ts';

/** The answer does not reveal whether an account has that email. */
export const requestPasswordByForm = formAction({
  schema: z.object({ email: emailSchema }),
  who: anybody,
  limit: 'passwordRequestsByAddress',
  async act(_visitor, { email }) {
    await requestPassword(database(), email);
    return { kind: 'done', message: requestWords().after };
  },
});

/** After `done`, the form signs in with the new password. */
export const setPasswordByLink = formAction({
  schema: z.object({ token: z.string().max(200, 'This link isn’t valid.'), password: newPasswordSchema }),
  who: anybody,
  limit: 'passwordLinksByAddress',
  async act({ address }, { token, password }) {
    const link = await usePasswordLink(database(), token, password);
    if (link.kind !== 'set') {
      const { what, advice } = shutLinkWords(link.kind);
      return { kind: 'refused', field: 'token', message: `${what}. ${advice}` };
    }
    // A user who forgot their password has often used up their tries.
    await Promise.all([
      limits.passwordLinksByAddress.giveBack(address),
      forgetTries({ id: link.accountId, email: link.email }, address, await thisBrowser(await cookies())),
    ]);
    return { kind: 'done', message: 'Your new password is set.' };
  },
});
