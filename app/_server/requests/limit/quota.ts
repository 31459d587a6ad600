/** Refuses work once an account's daily quota is used up. */
import { dailyBytes, selectQuota, countDrafts } from '#domain/work/attempt/quota.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { asViewer } from '#server/readers.ts';
import { inWords, tryAgainIn } from './in-words.ts';
import { limits } from './limits.ts';

type Transaction = Prisma.TransactionClient;

export const quotaExceeded = `You’ve exceeded your account’s limit of ${dailyBytes / 2 ** 20} MiB of saved work per day.`;

/** Why the account may not submit or run anything now; null if it may. Submissions at a deadline skip this check. */
export async function quotaRefusal(transaction: Transaction, accountId: string, at: Date): Promise<string | null> {
  const quota = await selectQuota(asViewer({ id: accountId }, transaction), at);
  if (quota.kind === 'left') return null;
  return `${quotaExceeded} Your work is kept here. ${tryAgainIn(quota.renewsInMs)}. If time runs out, your last draft will still be submitted.`;
}

export interface DraftSize {
  accountId: string;
  bytes: number;
  savedAt: Date;
  /** The deadline may submit this draft, so it is always accepted. */
  isLast?: boolean;
}

export type Admission =
  /** `newestAlone`: the quota is used up, so the draft replaces the previous one. */
  { kind: 'admitted'; newestAlone: boolean } | { kind: 'refused'; message: string };

/**
 * Counts a draft that is about to be written. Once the quota is used up, the newest draft is still kept, but not at
 * every pause in typing.
 */
export async function admitDraft(
  transaction: Transaction,
  { accountId, bytes, savedAt, isLast = false }: DraftSize,
): Promise<Admission> {
  const quota = await selectQuota(asViewer({ id: accountId }, transaction), savedAt);
  if (quota.kind === 'used-up' && !isLast && (await limits.draftsOverQuota.take(accountId)).kind === 'exceeded')
    return {
      kind: 'refused',
      message: `${quotaExceeded} For the next ${inWords(quota.renewsInMs)}, your changes will be saved once a minute.`,
    };
  await transaction.$executeRaw(
    countDrafts(Prisma.sql`select ${accountId}::uuid, ${savedAt}::timestamptz, ${bytes}::int`),
  );
  return { kind: 'admitted', newestAlone: quota.kind === 'used-up' };
}
