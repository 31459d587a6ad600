'use server';
/** The forms behind the list of tokens in Settings. */
import { refresh } from 'next/cache';
import { z } from 'zod';
import { nameSchema, proofSchema } from '#contract/account/fields.ts';
import { lifetimesDays, scopes } from '#contract/api/token.ts';
import { database } from '#server/database.ts';
import { refused, signedOut } from '#server/refusal.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { currentSession, requireActor } from '#server/requests/session/session.ts';
import { refusalOfProof } from '../account/proof.ts';
import { createToken, listOfferedScopes, revokeToken } from './tokens.ts';

const newTokenSchema = z.object({
  name: nameSchema,
  scope: z.enum(scopes, 'Choose what the token may do.'),
  days: z.enum(lifetimesDays.map(String), 'Choose when the token expires.').transform(Number),
  current: proofSchema,
});

/** A token outlives its session, so its owner must first prove who they are. */
export const createTokenByForm = formAction({
  schema: newTokenSchema,
  who: requireActor,
  async act({ id, operator }, { current, ...wanted }) {
    if (!(await listOfferedScopes({ id, operator })).includes(wanted.scope))
      return refused('Only an operator or an open cohort’s instructor can push katas.');
    const session = await currentSession();
    if (session === null) return signedOut;
    const refusal = await refusalOfProof(id, current);
    if (refusal !== null) return refusal;
    const made = await createToken(database(), { id, sessionVersion: session.version }, wanted);
    if (made.kind === 'refused') return made;
    refresh();
    return { kind: 'done', message: 'Token created. Copy it now: you won’t see it again.', token: made.token };
  },
});

export const revokeTokenByForm = formAction({
  schema: z.object({ id: z.uuid('Token not found.') }),
  who: requireActor,
  async act(actor, { id }) {
    return (await revokeToken(actor.id, id))
      ? { kind: 'done', message: 'Token revoked.' }
      : refused('This token has already been revoked.');
  },
});
