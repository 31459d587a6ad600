/** Adds a revision to an attempt's history, beside the previous one or in its place. */
import { findKata } from '#content/catalogue.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { pagesChannel, type PieceOfNews } from '#contract/job/queue.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { decodeText } from '#contract/text/codec.ts';
import type { Attempt, Draft, Prisma } from '#prisma/generated/client.ts';
import { sizeOf, type NewDraft } from '#domain/attempt/stored-draft.ts';
import { keptPerMinute, mergedUnsavedMs, replaces, type Saved, type Surroundings } from './merging.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { mayHaveArrivedAtOnce } from '#domain/attempt/pasted-percent.ts';
import { untouched } from '#domain/attempt/untouched.ts';

type Transaction = Prisma.TransactionClient;
type Times = Pick<Surroundings, 'lastSubmissionAt' | 'fullSince'>;

export type Revision = Omit<Draft, 'attemptId'>;
export type AttemptFacts = Pick<Attempt, 'kata' | 'mode' | 'startedAt' | 'deadlineAt'>;

/**
 * Writes `next` and notifies the attempt's pages. The caller holds the attempt's row lock and passes the two highest
 * revisions, newest first. With `newestAlone`, `next` replaces the last revision unless a deadline lies between them.
 */
export async function keepRevision(
  transaction: Transaction,
  attempt: Attempt,
  [last, before]: readonly Draft[],
  next: NewDraft & { revision: number },
  newestAlone: boolean,
): Promise<void> {
  const row = { ...next, attemptId: attempt.id };
  const merged = last && (await mergeInto(transaction, attempt, last, before, next, newestAlone));
  // Without this, the database would send the whole text back.
  const select = { revision: true };
  if (last && merged)
    await transaction.draft.update({
      where: { attemptId_revision: { attemptId: attempt.id, revision: last.revision } },
      data: { ...row, ...merged },
      select,
    });
  else await transaction.draft.create({ data: row, select });
  await transaction.$executeRaw`select pg_notify(${pagesChannel}, ${JSON.stringify(draftNews(attempt.id, next))})`;
}

/** The fields of `next` that change if it replaces `last`; null if both are kept. */
async function mergeInto(
  transaction: Transaction,
  attempt: Attempt,
  last: Draft,
  before: Draft | undefined,
  next: NewDraft,
  newestAlone: boolean,
): Promise<Pick<NewDraft, 'unsavedMs'> | null> {
  const [times] = await transaction.$queryRaw<Times[]>`
    select (select max("createdAt") from "Submission" where "attemptId" = ${attempt.id}::uuid) as "lastSubmissionAt",
      (select "savedAt" from "Draft" where "attemptId" = ${attempt.id}::uuid
        order by revision desc offset ${keptPerMinute - 1} limit 1) as "fullSince"`;
  const { replacesIf, unsavedMs } = await mergerOf(attempt, last, before, next);
  return replacesIf({ ...times!, ...(newestAlone && { fullSince: next.savedAt }) }) ? { unsavedMs } : null;
}

/** Compares `next` with the two revisions before it. `unsavedMs` is what to store if it replaces `last`. */
export async function mergerOf(
  attempt: AttemptFacts,
  last: Revision,
  before: Revision | undefined,
  next: NewDraft,
): Promise<{ replacesIf(times: Times): boolean; unsavedMs: number }> {
  const [older, newer] = [decodeText(last.source), decodeText(next.source)];
  const oldest = before ? decodeText(before.source) : await textAtStart(attempt, last.language);
  const saved = { ...next, ...measured(next), atOnce: mayHaveArrivedAtOnce(older, { ...next, text: newer }) };
  const atOnce = mayHaveArrivedAtOnce(oldest, { ...last, text: older });
  const replaced = { ...last, ...measured(last), atOnce, unsavedMs: last.unsavedMs ?? 0 };
  const around = { since: before?.savedAt ?? attempt.startedAt, deadlineAt: attempt.deadlineAt };
  return {
    replacesIf: (times) => replaces(saved, replaced, { ...around, ...times }),
    unsavedMs: mergedUnsavedMs(saved, replaced),
  };
}

/** It holds all that an open page learns about a draft. */
export const draftNews = (id: string, { revision, tab, savedAt }: Revision): PieceOfNews => ({
  kind: 'attempt',
  id,
  draft: { revision, tab, savedAt: savedAt.getTime() },
});

const measured = (draft: Revision | NewDraft): Pick<Saved, 'bytes' | 'fits'> => ({
  bytes: sizeOf(draft),
  fits: draft.source.byteLength <= sourceLimitBytes,
});

/** The text that the first draft is compared with. */
async function textAtStart({ kata, mode }: AttemptFacts, language: string | null): Promise<string> {
  // Records outlive the catalogue, so a kata may be gone from it.
  if (findKata(kata) === undefined) return '';
  const texts: Partial<Record<string, string>> = untouched(modeOf(mode), await readKataTexts(kata));
  return texts[language ?? ''] ?? '';
}
