'use server';
/** The forms of erasure: two in Settings, and two for operators. */
import { refresh } from 'next/cache';
import { z } from 'zod';
import { plainEmail } from '#contract/account/email-address.ts';
import { proofSchema } from '#contract/account/fields.ts';
import { fieldLengthMax } from '#contract/site/form-state.ts';
import { plainText } from '#contract/text/plain-text.ts';
import { eraseAccount } from '#domain/erasure/erase.ts';
import { ledgerIn } from '#domain/erasure/ledger.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { backupDirectory } from '#server/settings.ts';
import { mayManageAccounts } from '../account/policy.ts';
import { refusalOfProof } from '../account/proof.ts';
import { askForErasure, declineRequest, mayAskForErasure, withdrawRequest } from './requests.ts';

const ofAccount = z.object({ accountId: z.uuid('Account not found.').toLowerCase() });

/** Refreshes the page after a refusal too, which often means that the request or the counts have changed. */
const refreshingAction: typeof formAction = (steps) => async (before, data) => {
  const state = await formAction(steps)(before, data);
  refresh();
  return state;
};

/** Without proof, anyone who found the browser open could have its owner's work destroyed. */
export const askForErasureByForm = refreshingAction({
  schema: z.object({ current: proofSchema }),
  who: requireActor,
  may: mayAskForErasure,
  act: async ({ id }, { current }) => (await refusalOfProof(id, current)) ?? askForErasure(id),
});

export const withdrawErasureByForm = refreshingAction({
  schema: z.object({}),
  who: requireActor,
  act: ({ id }) => withdrawRequest(id),
});

export const declineErasureByForm = refreshingAction({
  schema: ofAccount.extend({ reason: plainText('a reason', fieldLengthMax) }),
  who: requireActor,
  may: mayManageAccounts,
  act: ({ id }, { accountId, reason }) => declineRequest(id, accountId, reason),
});

/** Fields `accountId`, the preview's `fingerprint`, and `email`, which the operator types to confirm whom they mean. */
export const eraseAccountByForm = refreshingAction({
  schema: ofAccount.extend({ fingerprint: z.string().max(64), email: z.string().max(fieldLengthMax) }),
  who: requireActor,
  may: mayManageAccounts,
  async act({ id: by }, { accountId, fingerprint, email }) {
    const account = await database().account.findUnique({ where: { id: accountId }, select: { email: true } });
    if (account === null) return refused('Account not found. Another operator may have erased it.');
    if (plainEmail(account.email) !== plainEmail(email))
      return refused('Nothing was erased. That isn’t this account’s email.');
    const done = await eraseAccount(database(), {
      accountId,
      by,
      fingerprint,
      ledger: ledgerIn(backupDirectory()),
    });
    return done.kind === 'erased' ? { kind: 'done', message: 'Account erased.' } : done;
  },
});
