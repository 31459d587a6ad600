/** A draft may hold more code than a submission, and the judge would only reject it. */
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { byteLength } from '#contract/text/codec.ts';
import type { Prisma } from '#prisma/generated/client.ts';

export const isOversized = (code: { source: string } | null): boolean =>
  code !== null && byteLength(code.source) > sourceLimitBytes;

export const oversizedWords = `Your code is over the ${sourceLimitBytes / 1024} KiB limit, so nothing was submitted. Shorten it and try again.`;

/** The last revision saved by `upTo` that can be submitted, or 0 if there is none. */
export async function lastFittingRevision(
  transaction: Prisma.TransactionClient,
  attemptId: string,
  upTo: Date,
): Promise<number> {
  const [row] = await transaction.$queryRaw<{ revision: number | null }[]>`
    select max(revision) as revision from "Draft"
    where "attemptId" = ${attemptId}::uuid and "savedAt" <= ${upTo} and octet_length(source) <= ${sourceLimitBytes}`;
  return row?.revision ?? 0;
}
