/** The revisions of an attempt's draft, for those who may see the attempt. */
import { sameProse, type Draft, type Prose } from '#contract/attempt/draft.ts';
import { decodeText, encodeText } from '#contract/text/codec.ts';
import { decodeDraft } from '#domain/attempt/stored-draft.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { visibilityOfAttempt } from '../access/visibility.ts';

/** `bytes` is the source's size in UTF-8. */
export type DraftRow = Pick<Draft, 'revision' | 'tab' | 'language'> & { savedAt: Date; bytes: number };

/** Every kept revision, oldest first. */
export const listDrafts = (viewer: Viewer, { id }: Seen<Attempt>): Promise<DraftRow[]> => viewer.select`
  select revision, tab, language, "savedAt", octet_length(source) as bytes
  from "Draft" where "attemptId" = ${id}::uuid order by revision`;

/** `revision` may be any number. */
export async function selectOptionalRevision(
  viewer: Viewer,
  attempt: Seen<Attempt>,
  revision: number,
): Promise<Draft | null> {
  if (!Number.isSafeInteger(revision) || revision < 1 || revision > 2 ** 31 - 1) return null;
  const row = await viewer.database.draft.findUnique({
    where: { attemptId_revision: { attemptId: attempt.id, revision } },
  });
  return row && decodeDraft(isProse(attempt.kata) ? { ...row, language: null } : row);
}

/** Also null if the viewer may not see the attempt now. */
export async function selectOptionalDraft(viewer: Viewer, attempt: string, revision: number): Promise<Draft | null> {
  const visibility = await visibilityOfAttempt(viewer, attempt);
  return visibility.kind === 'shown' ? selectOptionalRevision(viewer, visibility.work, revision) : null;
}

/** Earlier versions saved analyses with a language, but an analysis has none. */
export const isProse = (kata: string): boolean => publicKatas.find(kata)?.languages.length === 0;

export type CopyKnown =
  /** A draft or a submission of this kata holds the same text. */
  | { kind: 'held' }
  /** `last`: the attempt's newest draft or submission; null if it has neither. */
  | { kind: 'missing'; last: { source: string; prose: Prose | null } | null }
  /** A from-memory attempt or an exam hides it for now, so the browser must keep it. */
  | { kind: 'hidden' }
  /** The user is signed out, or does not own the attempt. */
  | { kind: 'refused' };

/** Compares a browser's copy with the viewer's work on its kata, in any language. In a `sitting`, only that attempt counts. */
export async function compareWithStored(
  viewer: Viewer,
  copy: { attempt: string; source: string; prose: Prose | null },
  sitting: string | undefined,
): Promise<CopyKnown> {
  const { attempt, prose } = copy;
  const visibility = await visibilityOfAttempt(viewer, attempt);
  if (visibility.kind === 'hidden') return { kind: 'hidden' };
  if (visibility.kind !== 'shown' || visibility.work.accountId !== viewer.id) return { kind: 'refused' };
  const source = encodeText(copy.source);
  const same = { source, attempt: { id: sitting, accountId: viewer.id, kata: visibility.work.kata } };
  const [drafts, submissions, lastDraft, lastSubmission] = await Promise.all([
    viewer.database.draft.findMany({ where: same, select: { prose: true } }),
    viewer.database.submission.count({ where: same }),
    viewer.database.draft.findFirst({ where: { attemptId: attempt }, orderBy: { revision: 'desc' } }),
    viewer.database.submission.findFirst({
      where: { attemptId: attempt, atEnd: false },
      orderBy: { createdAt: 'desc' },
      select: { source: true, createdAt: true },
    }),
  ]);
  const isHeld =
    drafts.some((draft) => sameProse(decodeProse(draft.prose), prose)) || (submissions > 0 && sameProse(prose, null));
  if (isHeld) return { kind: 'held' };
  const last = { prose: decodeProse(lastDraft?.prose ?? null) };
  if (lastSubmission !== null && (lastDraft === null || lastSubmission.createdAt > lastDraft.savedAt))
    return { kind: 'missing', last: { ...last, source: decodeText(lastSubmission.source) } };
  return { kind: 'missing', last: lastDraft && { ...last, source: decodeText(lastDraft.source) } };
}
