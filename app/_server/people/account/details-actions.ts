'use server';
/** The forms in Settings for changing your own name and email. */
import { z } from 'zod';
import { emailSchema, nameSchema, proofSchema } from '#contract/account/fields.ts';
import { changeEmail } from '#domain/account/change-email.ts';
import { database } from '#server/database.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { ownWaysIn, refusalOfProof } from './proof.ts';

export const changeNameByForm = formAction({
  schema: z.object({ name: nameSchema }),
  who: requireActor,
  async act(actor, { name }) {
    await database().account.update({ where: { id: actor.id }, data: { name } });
    return { kind: 'done', message: 'Name changed.' };
  },
});

/** It asks for proof because the email is half of the user's credentials. */
export const changeEmailByForm = formAction({
  schema: z.object({ email: emailSchema, current: proofSchema }),
  who: requireActor,
  async act(actor, { email, current }) {
    const refusal = await refusalOfProof(actor.id, current);
    if (refusal !== null) return refusal;
    // Counted after the password check, so that a mistyped password costs no change.
    const tooMany = await overLimit('ownEmail', actor.id);
    if (tooMany !== null) return tooMany;
    if (await belongsToClassmate(actor.id, email))
      return {
        kind: 'refused',
        field: 'email',
        message: 'Your cohort’s roster has this email for someone else. If it’s yours, tell your instructor.',
      };
    const advice = (await ownWaysIn(actor.id)).password === 'set' ? ' Use the new address to sign in from now on.' : '';
    return (await changeEmail(database(), actor.id, email))
      ? { kind: 'done', message: `Email changed.${advice}` }
      : {
          kind: 'refused',
          field: 'email',
          message:
            'Another account, possibly a removed one, already uses this email. Change that account’s email first.',
        };
  },
});

/** A personal link refuses another row's address, because its owner could then not sign up. So does a later change. */
async function belongsToClassmate(accountId: string, email: string): Promise<boolean> {
  const rows = await database().invitation.findMany({
    where: { email, unlistedAt: null, cohort: { archivedAt: null, invitations: { some: { accountId } } } },
  });
  return rows.some((row) => row.accountId !== accountId);
}
