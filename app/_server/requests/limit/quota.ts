/** Refuses work once an account's daily quota is used up. */
import { dailyBytes, selectQuota } from '#domain/work/attempt/quota.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asViewer } from '#server/readers.ts';
import { tryAgainIn } from './in-words.ts';

export const quotaExceeded = `You’ve exceeded your account’s limit of ${dailyBytes / 2 ** 20} MiB of saved work per day.`;

/** Why the account may not submit or run anything now; null if it may. Submissions at a deadline skip this check. */
export async function quotaRefusal(
  transaction: Prisma.TransactionClient,
  accountId: string,
  at: Date,
): Promise<string | null> {
  const quota = await selectQuota(asViewer({ id: accountId }, transaction), at);
  if (quota.kind === 'left') return null;
  return `${quotaExceeded} Your work is kept here. ${tryAgainIn(quota.renewsInMs)}. If time runs out, your last draft will still be submitted.`;
}
